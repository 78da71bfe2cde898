package io.osmia.stack;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.settings.PortAddresses;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The parts of the Compose specification that {@code docker stack deploy} lacks; the others are compared with it in an integration test. */
class ComposeTest {

    private StackFolder folder;

    @BeforeEach
    void folder(@TempDir Path dir) {
        folder = new StackFolder(dir);
        folder.environment.putAll(Map.of("SET", "x", "EMPTY", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            $SET-${SET}               | x-x
            $$SET $(date) 5$          | $SET $(date) 5$
            ${EMPTY:-a}${EMPTY-b}${NONE-c} | ac
            ${SET:+a}${EMPTY:+b}${EMPTY+c}${NONE+d} | ac
            ${NONE:-${EMPTY:-$SET}}!  | x!
            ${NONE:-{{.Task.Slot}}}   | {{.Task.Slot}}
            ${SET:-${NONE:?unused}}   | x
            ${NONE:-$SET/a$$b}        | x/a$b
            """)
    void variablesAreExpanded(String written, String expanded) {
        assertThat(folder.container("user: '" + written + "'").getUser()).isEqualTo(expanded);
        assertThat(folder.warnings).isEmpty();
    }

    @Test
    void dependenciesBecomeALabelAndComeFirst() {
        Stack stack = folder.read(folder.write("a.yml", """
                services:
                  app: {image: app, depends_on: {migrate: {condition: service_completed_successfully}, store: {}}}
                  migrate: {image: app, depends_on: [store, missing], deploy: {mode: replicated-job}}
                  store: {image: db}
                """));

        assertThat(stack.services())
                .map(spec -> spec.getAnnotations().getName() + ":" + ServiceSettings.DEPENDS_ON.of(spec))
                .containsExactly("s_store:[]", "s_migrate:[s_store]", "s_app:[s_migrate, s_store]");
        assertThat(folder.warnings).singleElement().asString().contains("line 3", "'missing' has no effect");
    }

    @Test
    void onlyAJobCanBeAwaitedToComplete() {
        assertThat(folder.problems("""
                services:
                  app: {image: app, depends_on: {db: {condition: service_completed_successfully}}}
                  db: {image: db}
                """)).isEqualTo("a.yml, line 2: service_completed_successfully can only wait for a job;"
                + " give 'db' the deploy mode replicated-job");
    }

    @Test
    void anUnsetVariableIsEmptyAndNamedIfItIsInBraces() {
        assertThat(folder.container("working_dir: a${NONE}\nhostname: ${NONE}$OTHER").getDir()).isEqualTo("a");
        assertThat(folder.warnings).containsExactly(
                "a.yml, line 5: a '$' names a variable that is not set and counts as empty; write $$ for a dollar sign",
                "a.yml, line 4: unset variables count as empty: NONE (line 4); write $$ for a dollar sign");
    }

    @Test
    void dotEnvHasQuotesCommentsAndVariablesAndTheEnvironmentWins() {
        folder.write(".env", """
                # comment
                SET=loses
                export A = plain#text # comment
                B="$SET\\n\\$SET \\"q\\"" # comment
                C='$SET \\n'
                D="two
                lines"
                E=${A}!
                F= # nothing
                """);

        assertThat(folder.container("environment: [SET, A, B, C, D, E, F]").getEnvList()).containsExactly(
                "A=plain#text", "B=x\n$SET \"q\"", "C=$SET \\n", "D=two\nlines", "E=plain#text!", "F=", "SET=x");
    }

    @Test
    void aLaterFileMergesAndItsTagsReplace() {
        Stack stack = folder.read(
                folder.write("a.yml", StackFolder.service("""
                        command: a b
                        read_only: true
                        ports: ["53:53", "53:53/udp"]
                        dns: [192.0.2.1]
                        cap_add: [A]
                        labels: {a: b}
                        healthcheck: {test: a, retries: 2}
                        """)),
                folder.write("b.yml", StackFolder.service("""
                        command: c
                        read_only: false
                        ports: ["53:54"]
                        dns: !override [192.0.2.2]
                        cap_add: [B]
                        labels: !reset {}
                        healthcheck: {test: b}
                        """)));

        assertThat(stack.services()).containsExactly(folder.spec("""
                command: c
                ports: ["53:54", "53:53/udp"]
                dns: 192.0.2.2
                cap_add: [A, B]
                healthcheck: {test: b, retries: 2}
                """));
    }

    @Test
    void anExtendedServiceKeepsThePathsOfItsOwnFile() {
        Path base =
                folder.write("common/base.yml", "services: {base: {user: a, hostname: a, volumes: ['./data:/data']}}");

        ContainerSpec container = folder.container("extends: {file: common/base.yml, service: base}\nuser: b");

        assertThat(List.of(container.getUser(), container.getHostname(), container.getMounts(0).getSource()))
                .containsExactly("b", "a", base.resolveSibling("data").toString());
    }

    @Test
    void aServiceWithProfilesNeedsOneOfThem() {
        Path file = folder.write("a.yml", StackFolder.service("") + "  debug: {image: alpine, profiles: [tools]}");
        assertThat(folder.read(file).services()).hasSize(1);
        assertThat(folder.warnings).singleElement().asString().contains("service debug is skipped");

        folder.environment.put("COMPOSE_PROFILES", "other,tools");
        assertThat(folder.read(file).services()).hasSize(2);
    }

    @Test
    void anEnvFileMayBeOptional() {
        folder.write("there.env", "A=b");

        assertThat(folder.container("env_file: [{path: none.env, required: false}, {path: there.env}]").getEnvList())
                .containsExactly("A=b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.10", "022", "yes", "null", "", "$$x", "a: b", " a ", "a\\n b \\n\\n", "\\e[1m\\r", "*a",
        "<<", "2001-01-01", "\\U0001F41D"})
    void thePrintedFileGivesTheSameSpecs(String value) {
        Stack stack = folder.read(
                folder.write("a.yml", StackFolder.service("labels: {a: \"" + value + "\", \"k" + value + "\": b}")));

        assertThat(folder.read(folder.write("b.yml", stack.toYaml())).services()).isEqualTo(stack.services());
        assertThat(folder.warnings).isEmpty();
    }

    @Test
    void aPasswordHashInADefaultStays() {
        assertThat(folder.container("working_dir: ${NONE:-$2y$05$abc.D/e}${NONE:-$NONE}").getDir())
                .isEqualTo("$2y$05$abc.D/e");
        assertThat(folder.warnings).hasSize(2).noneMatch(warning -> warning.contains("abc"));
    }

    private ServiceSpec web(String base, String web) {
        return folder.read(folder.write("a.yml", """
                services: {base: {image: app, %s}, web: {image: app, %s}}
                configs: {c: {external: true}, d: {external: true}}
                """.formatted(base, web))).services().getLast();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            configs: [c]                 | configs: [{source: c, target: /b}]  | configs: [c, {source: c, target: /b}]
            configs: [c]                 | configs: [{source: d, target: /c}]  | configs: [{source: d, target: /c}]
            configs: [c]                 | configs: [{source: c, mode: '400'}] | configs: [{source: c, mode: 0400}]
            environment: [A=base]        | env_file: a.env                     | environment: [A=base, B=file]
            env_file: a.env              | env_file: !reset []                 | environment: []
            environment: [A=base]        | environment: {A: null}              | environment: [A]
            command: a                   | command: null                       | command: []
            healthcheck: {test: a}       | healthcheck: {disable: true}        | healthcheck: {test: [NONE]}
            dns_opt: [a, b]              | dns_opt: [c, a]                     | dns_opt: [a, b, c]
            pull_refresh_after: 1h       | deploy: {replicas: '010'}           | deploy: {replicas: 10}
            """)
    void anExtensionFollowsTheRulesOfCompose(String base, String own, String flat) {
        folder.write("a.env", "A=file\nB=file");

        assertThat(web(base, "extends: base, " + own)).isEqualTo(web(base, flat));
    }

    @Test
    void aLaterFileWinsWithItsEnvFileAndLeavesBothTargetsOfAConfig() {
        folder.write("a.env", "A=file");
        Stack stack = folder.read(folder.write("a.yml", StackFolder.service("""
                environment: [A=first, B=first]
                configs: [c, {source: c, target: /b}]
                """) + "configs: {c: {external: true}}"),
                folder.write("b.yml", StackFolder.service("env_file: a.env\nenvironment: [B]")));

        ContainerSpec container = stack.services().getFirst().getTask().getContainer();
        assertThat(container.getEnvList()).containsExactly("A=file", "B=first");
        assertThat(container.getConfigsList()).hasSize(2);
    }

    @Test
    void aMountLabelsItsVolume() {
        assertThat(folder.container("volumes: [{type: volume, target: /a, volume: {labels: [a=b]}}]").getMounts(0)
                .getVolumeOptions().getLabelsMap()).isEqualTo(Map.of("a", "b"));
    }

    @Test
    void aPortOnIpv6AloneStaysClosedOnIpv4() {
        ServiceSpec spec = folder.spec("ports: ['[::]:7011:80', '0.0.0.0:80:80', '[::]:80:80', '[::]::81']");

        assertThat(spec.getEndpoint().getPortsList()).map(PortAddresses.in(spec.getAnnotations())::of)
                .containsExactly(List.of(PortAddresses.IPV6), List.of(), List.of(PortAddresses.IPV6));
        assertThat(spec.getAnnotations().getLabelsMap()).containsEntry(ServiceSettings.PORT_ADDRESSES.key(),
                "[::]:7011,[::]::81");
    }

    @Test
    void addressesOfPortsBecomeALabel() {
        ServiceSpec spec = folder.spec("""
                ports: ["127.0.0.1:53:53/udp", "10.0.0.0/24:53:53/udp", "0.0.0.0:80:80", "127.0.0.1::81",
                  {host_ip: 127.0.0.1, published: 90-91, target: 90}]
                """);

        assertThat(spec.getEndpoint().getPortsList()).map(PortConfig::getPublishedPort).containsExactly(0, 53, 80, 90,
                91);
        assertThat(spec.getAnnotations().getLabelsMap()).containsEntry(ServiceSettings.PORT_ADDRESSES.key(),
                "127.0.0.1:90-91,127.0.0.1::81,10.0.0.0/24:53/udp,127.0.0.1:53/udp");
        assertThat(folder.warnings).isEmpty();
    }
}
