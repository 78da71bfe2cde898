package io.osmia.stack;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.stack.internal.spec.NormalForm;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Generated files give the same specs as the flat file that Compose or {@code docker stack config} makes of them. Both have to be
 * on the PATH, in newer versions than those of Debian 12. The files avoid the differences that the manual lists.
 */
@Tag("long")
class ReferenceToolsPropertyTest {

    private static final int SERVICES = 30;

    /** A key on each line, with the values to choose from. */
    private static final String FOR_BOTH = """
            command | a b | [c, 'd e'] | 'sh -c "x y"'
            entrypoint | e | [f, g]
            user | $SET | '${NONE:-a}' | '${EMPTY-b}c' | 'a$$b' | '${EMPTY:-5$}'
            environment | [A=1, B=2] | {B: 3, C: 1.5} | [A, SET] | {B: null, D: ''} | {SET: own}
            env_file | one.env | [two.env] | [one.env, two.env] | [two.env, one.env]
            labels | [a=1, b=2] | {b: 3, c: x} | [a] | {b: ''}
            sysctls | [net.a=1] | {net.a: 2, net.b: 3}
            dns | 192.0.2.1 | [192.0.2.2, 192.0.2.1]
            dns_search | a.test | [b.test, a.test]
            extra_hosts | ['a:192.0.2.1'] | {a: 192.0.2.2, b: 192.0.2.3} | {a: 192.0.2.1}
            cap_add | [NET_ADMIN] | [SYS_TIME, NET_ADMIN]
            ports | ['80:80'] | ['81-82:91-92', '53:53/udp'] | [{target: 80, published: 88, mode: host}]
            volumes | ['data:/a'] | ['./b:/a:ro', /c] | [{type: tmpfs, target: /c, tmpfs: {size: 1000}}]
            configs | [one] | [{source: one, target: /a, mode: 0440}] | [{source: two, target: /b, mode: 400}]
            secrets | [one] | [{source: one, target: a, uid: '1'}] | [two]
            networks | [front] | {front: {aliases: [a]}} | {front: {aliases: [b, a]}, back: null}
            healthcheck | {retries: 2} | {interval: 90s} | {timeout: 1s} | {disable: true}
            logging | {driver: a, options: {a: '1'}} | {driver: b, options: {b: '2'}} | {options: {a: '3'}}
            ulimits | {nofile: 5} | {nofile: {soft: 1, hard: 2}, nproc: 3}
            stop_grace_period | 1m30s | 5s
            deploy | {replicas: 2, labels: [a=1]} | {labels: {a: 2, b: 3}} | {placement: {constraints: [node.role==worker]}}
            deploy | {resources: {limits: {cpus: '0.5'}}} | {resources: {limits: {memory: 1g}}} | {replicas: '${NONE:-010}'}
            deploy | {update_config: {parallelism: 2}} | {update_config: {order: start-first}}
            """;

    private static final String FOR_COMPOSE = """
            command | null | [] | !reset null
            user | '${NONE:-$SET}' | '${SET:+a$$b}' | '${NONE:-${EMPTY:-c}}'
            hostname | '${NONE:-$NONE}' | a
            read_only | true | false | 'true'
            environment | {A: ''} | !override {E: 1} | !reset {}
            env_file | [{path: none.env, required: false}] | !override [two.env] | !reset []
            labels | {b: null}
            dns | !override [192.0.2.3]
            dns_opt | [rotate] | [edns0, rotate]
            extra_hosts | ['a=192.0.2.1']
            ports | ['127.0.0.1:70:70'] | [{host_ip: 192.0.2.1, published: '70', target: 70}] | [60, '127.0.0.1::61']
            volumes | [{type: volume, source: data, target: /a, volume: {labels: [a=b]}}]
            configs | [{source: one, target: /b, mode: '400'}, {source: one, target: /c, mode: '${NONE:-440}'}]
            secrets | [{source: two, target: /run/secrets/one, mode: 0o400}]
            healthcheck | {disable: false} | {test: a} | {test: [CMD, b]}
            pull_refresh_after | 1h
            deploy | {placement: {constraints: [node.role==worker], preferences: [{spread: node.id}]}}
            group_add | [a] | [b, a]
            """;

    private static final String FOR_PROJECTS = """
            command | 'a #b "c;d"' | 'a && b' | 'a 2>b' | 'a\\ b "c\\"d"'
            hostname | '${NONE:-a$NONE}' | $COMPOSE_PROJECT_NAME
            working_dir | '/$V0' | '/${V1}${V2}' | '/${V3:-none}'
            environment | {SET: '', V1: own} | [V0, 'T={{ .Extension }}']
            env_file | [{path: raw.env, format: raw}] | [one.env, two.env] | [two.env, one.env]
            shm_size | 128m | 1gb | 1000000
            mem_reservation | 64m | 1G
            privileged | true | false
            devices | ['/dev/a:/dev/b:r'] | ['/dev/c:/dev/b:rw', '/dev/d:/dev/d:r']
            tmpfs | /run | ['/tmp:size=1m,mode=755', /run]
            security_opt | ['no-new-privileges:true'] | !override ['seccomp=unconfined']
            restart | 'no' | always | on-failure:3
            """;

    /** Lines for files of variables; {@code @} stands for a name. */
    private static final String VARIABLES = """
            @=80 # note | @=a#b | @=http://${V0}/x | @=$V1$SET | @=${V2:-b c} | @="a # b" # c | @='$SET "a"' | @=a b   | \
            export @=x | @ = y | @: z | @= | @ | # @=1 | @="a\\n\\t\\"\\\\ \\$SET" | @="two\nlines" | @=a$$b | @=it's | @=a\\nb | \
            @=a=b | @=022 | @=ä | @=crlf\r | @=a\t#b | @= # note | @='a\\'b' | @=5$ | @="a\\qb" | SET=file | \
            @=${V3:+set}""";

    private static final String FOR_DOCKER = """
            user | '${NONE:-$2y$05$abc.D/e}' | '${EMPTY:-a:$apr1$salt$hash}'
            ports | ['80:81']
            """;

    private static final String DEFINITIONS = """
            networks: {front: {name: front}, back: {name: back}, default: {name: default}}
            volumes: {data: {name: data}}
            configs: {one: {name: one, external: true}, two: {name: two, external: true}}
            secrets: {one: {name: one, external: true}, two: {name: two, external: true}}
            """;

    @TempDir
    private Path dir;

    private StackFolder folder;

    @BeforeEach
    void folder() {
        folder = new StackFolder(dir);
        folder.environment.putAll(Map.of("SET", "x", "EMPTY", ""));
        for (String prefix : List.of("", "common/")) {
            folder.write(prefix + "one.env", "A=" + prefix + "one\nF=one\n");
            folder.write(prefix + "two.env", "# comment\nB=two\nF=" + prefix + "two\nSET\n");
        }
    }

    static LongStream seeds() {
        Long seed = Long.getLong("osmia.seed");
        return seed != null ? LongStream.of(seed) : new Random().longs(Integer.getInteger("osmia.seeds", 30));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void extensionsAreReadAsComposeReadsThem(long seed) throws Exception {
        Random random = new Random(seed);
        String choices = FOR_BOTH + FOR_COMPOSE;
        Path base = file("common/base.yml", services(random, FOR_BOTH + "healthcheck | {test: c}", "a", "image: app"));
        // Compose 5 misses an entry that returns to the value which it had two levels below.
        String thirdLevel =
                choices.replaceAll("(?m)^(environment|labels|sysctls|deploy|configs|secrets|volumes) .*\n", "");
        Path file = file("a.yml", services(random, choices, "b", "extends: {file: common/base.yml, service: a#}")
                + services(random, thirdLevel, "c", "extends: b#"));

        compare(seed, folder.read(file), run("docker-compose", "-p", "s", "-f", "a.yml", "config"),
                base, file);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void severalFilesAreReadAsDockerReadsThem(long seed) throws Exception {
        Random random = new Random(seed);
        Path first = file("a.yml", services(random, FOR_BOTH + FOR_DOCKER, "a", "image: app"));
        Path second = file("b.yml", services(random, FOR_BOTH + FOR_DOCKER, "a", "image: app:2"));

        String flat = run("docker", "stack", "config", "-c", "a.yml", "-c", "b.yml");
        compare(seed, folder.read(first, second), flat.replace("$", "$$"), first, second);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aProjectIsReadAsComposeReadsIt(long seed) throws Exception {
        Random random = new Random(seed);
        folder.compose = true;
        for (String prefix : List.of("", "common/")) {
            folder.write(prefix + "raw.env", "R=\"$SET\" # kept\n");
            folder.write(prefix + ".env", variables(random, 3));
            folder.write(prefix + "one.env", variables(random, 8));
            folder.write(prefix + "two.env", variables(random, 8));
        }
        String plain = FOR_BOTH + FOR_PROJECTS;
        file("common/part.yml", services(random, plain, "b", "image: app"));
        Path first = file("compose.yaml", services(random, plain, "a", "image: app") + "include: [common/part.yml]\n");
        Path second = file("compose.override.yml", services(random, plain + FOR_COMPOSE, "a", "image: app:2"));

        compare(seed, folder.read(first, second), run("docker-compose", "-p", "s", "config"), first,
                second);
    }

    private static String variables(Random random, int names) {
        String[] lines = VARIABLES.split(" \\| ", -1);
        return Stream
                .generate(() -> lines[random.nextInt(lines.length)].replace("@", "V" + random.nextInt(names)) + "\n")
                .limit(names).collect(Collectors.joining());
    }

    private Path file(String name, String services) {
        return folder.write(name, DEFINITIONS + "services:\n" + services);
    }

    /** One service a line. {@code #} in the fixed entry stands for its number. */
    private static String services(Random random, String choices, String prefix, String fixed) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < SERVICES; i++) {
            Map<String, String> entries = new TreeMap<>();
            choices.lines().filter(_ -> random.nextBoolean()).map(line -> line.split(" \\| ", -1))
                    .forEach(words -> entries.put(words[0], words[0] + ": " + words[random.nextInt(1, words.length)]));
            text.append("  %s%d: {%s, %s}\n".formatted(prefix, i, fixed.replace("#", Integer.toString(i)),
                    String.join(", ", entries.values())));
        }
        return text.toString();
    }

    private void compare(long seed, Stack read, String flat, Path first, Path second) throws IOException {
        List<ServiceSpec> expected = folder.read(folder.write("flat.yml", flat)).services();
        String written = Files.readString(first) + Files.readString(second);
        assertThat(read.services()).hasSameSizeAs(expected);
        for (int i = 0; i < expected.size(); i++) {
            ServiceSpec spec = read.services().get(i);
            String number = spec.getAnnotations().getName().replaceAll("\\D", "");
            assertThat(NormalForm.differences(comparable(spec), comparable(expected.get(i))))
                    .as("-Dosmia.seed=%d%n%s%nread:%n%s%nthe tool:%n%s", seed,
                            written.lines().filter(line -> line.startsWith(number + ":", "  a".length()))
                                    .collect(Collectors.joining("\n")),
                            spec, expected.get(i))
                    .isEmpty();
        }
    }

    /** Compose prints the whole path of a secret, and repeats a host that is written in two forms. */
    private static ServiceSpec comparable(ServiceSpec spec) {
        ServiceSpec.Builder plain = spec.toBuilder();
        ContainerSpec.Builder container = plain.getTaskBuilder().getContainerBuilder();
        container.getSecretsBuilderList()
                .forEach(secret -> secret.getFileBuilder()
                        .setName(secret.getFile().getName().replace("/run/secrets/", "")));
        container.clearHosts().addAllHosts(new TreeSet<>(spec.getTask().getContainer().getHostsList()));
        return plain.build();
    }

    private String run(String... command) throws IOException, InterruptedException {
        ProcessBuilder tool = new ProcessBuilder(command).directory(dir.toFile())
                .redirectOutput(dir.resolve("out").toFile()).redirectError(dir.resolve("err").toFile());
        tool.environment().clear();
        tool.environment().putAll(folder.environment);
        tool.environment().putAll(Map.of("HOME", dir.toString(), "DOCKER_HOST", "unix://" + dir.resolve("no-engine")));
        Process process = tool.start();
        try {
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).as("%s ends", command[0]).isTrue();
            assertThat(process.exitValue()).as(Files.readString(dir.resolve("err"))).isZero();
            return Files.readString(dir.resolve("out"));
        } finally {
            process.destroyForcibly();
        }
    }
}
