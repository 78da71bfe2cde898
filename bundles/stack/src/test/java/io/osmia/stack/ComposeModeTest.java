package io.osmia.stack;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.Setting;
import io.osmia.settings.StartPeriod;
import io.osmia.stack.model.ImageBuild;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compose mode, as far as it needs no cluster. */
class ComposeModeTest {

    @TempDir
    private Path dir;

    private StackFolder folder;

    @BeforeEach
    void folder() {
        folder = new StackFolder(dir);
        folder.compose = true;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            mem_limit: 1g                     | deploy: {resources: {limits: {memory: 1g}}}
            cpus: 0.5                         | deploy: {resources: {limits: {cpus: 0.5}}}
            scale: 2                          | deploy: {replicas: 2}
        environment: {A: False, B: 'True'} | environment: [A=false, B=True]
            shm_size: 1kb                     | labels: [osmia.shm-size=1024]
            privileged: true                  | labels: [osmia.privileged=true]
            devices: [/dev/dri/, /dev/a:/b:r] | labels: ['osmia.devices=/dev/dri,/dev/a:/b:r']
            tmpfs: /run:size=1k,mode=755      | volumes: [{type: tmpfs, target: /run, tmpfs: {size: 1024, mode: 0755}}]
            container_name: a.b               | networks: {default: {aliases: [a.b]}}
            user: ''                          | restart: on-failure
            restart: 'no'                     | deploy: {mode: replicated-job, restart_policy: {condition: none}}
            <<: {restart: 'no', ports: [80]}  | <<: {deploy: {restart_policy: {condition: none}}, ports: [80]}
            <<: {entrypoint: [], command: a}  | entrypoint: a
            """)
    void aKeyOfComposeMeansThatOfAStack(String compose, String stack) {
        assertThat(folder.spec(compose)).isEqualTo(folder.spec(stack));
        assertThat(folder.warnings).isEmpty();
    }

    @Test
    void eachSettingOfTheMachineHasItsComposeKey() {
        List<String> keys =
                List.of("shm_size: 1kb", "privileged: true", "devices: [/dev/dri]", "pid: host", "ipc: host");
        List<String> labels = new ArrayList<>();
        for (String key : keys) {
            labels.addAll(folder.container(key).getLabelsMap().keySet());
            assertThat(folder.warnings).as("list %s in Keys", key).isEmpty();
        }

        assertThat(ServiceSettings.TABLE.settings())
                .filteredOn(setting -> setting.ofContainer() && setting.topic().equals(ServiceSettings.MACHINE))
                .map(Setting::key)
                .as("read each one's Compose key in ContainerKeys, and list that in Keys and in this test")
                .isNotEmpty().isSubsetOf(labels);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            networks: {default: {ipv4_address: 10.0.0.9}}  | reach the service by its name
            network_mode: service:vpn                      | join the same network
            pid: service:other                             | use 'host'
            gpus: all                                      | resource:gpu
            env_file: none.env                             | none.env is missing; create it
            tmpfs: /run:suid                               | it takes size, mode
            links: [db]                                    | no service 'db'
            security_opt: [seccomp=own.json]               | seccomp=unconfined
            """)
    void aRefusalHasLineAndAlternative(String key, String alternative) {
        assertThat(folder.problems(StackFolder.service(key))).startsWith("a.yml, line 4: ").contains(alternative);
    }

    @Test
    void anInactiveServiceIsNotRefused() {
        assertThat(folder
                .problems(StackFolder.service("") + "  vpn: {image: a, profiles: [a], gpus: all, env_file: none}"))
                .startsWith("accepted");
    }

    @Test
    void anEnvFileHasCommentsQuotesAndVariablesOnlyInThisReading() {
        folder.write("a.env", "\ufeffPORT=80 # note\r\nHOST='h' \r\nURL=http://${HOST}/x\r\n");

        assertThat(folder.container("env_file: a.env").getEnvList()).containsExactly("HOST=h", "PORT=80",
                "URL=http://h/x");
        folder.compose = false;
        assertThat(folder.container("env_file: a.env").getEnvList()).contains("PORT=80 # note");
        assertThat(folder.warnings.getLast()).contains("env_file (line 4)", "--compose");
    }

    @Test
    void onlyOwnTemplatesStayTemplates() {
        assertThat(folder.container("environment: ['A={{ .Extension }}', 'B={{.Task.Slot}}']").getEnvList())
                .containsExactly("A={{\"{{\"}} .Extension }}", "B={{.Task.Slot}}");
    }

    @Test
    void namesBecomeAliasesAndAnAwaitedServiceAJob() {
        List<ServiceSpec> specs = folder.read(folder.write("a.yml", """
                services:
                  a.db: {image: db, volumes: [/data]}
                  b: {image: app, links: ['a.db:store'], volumes_from: ['a.db:ro']}
                  c: {image: app, network_mode: host, container_name: own, ports: ['80:80'],
                      depends_on: {b: {condition: service_completed_successfully}}}
                """)).services();

        assertThat(specs.get(0).getTask().getNetworks(0).getAliasesList()).containsExactly("a.db", "store", "a-db");
        assertThat(ServiceSettings.DEPENDS_ON.of(specs.get(1))).containsExactly("s_a-db");
        assertThat(specs.get(1).hasReplicatedJob()).isTrue();
        assertThat(specs.get(1).getTask().getContainer().getMounts(0).getSource())
                .isEqualTo("s_a.db-data-{{.Task.Slot}}");
        assertThat(specs.get(2).getTask().getNetworksList())
                .containsExactly(NetworkAttachmentConfig.newBuilder().setTarget("host").build());
        assertThat(specs.get(2).getEndpoint().getPortsList()).isEmpty();
    }

    @Test
    void anIncludedFileHasItsOwnVariablesAndMustNotIncludeItself() {
        folder.write("part/.env", "TAG=2");
        folder.write("part/b.yml", "services: {db: {image: 'db:$TAG'}}");

        assertThat(folder.problems("include: [part/b.yml]")).contains("image: db:2");
        assertThat(folder.problems("include: [a.yml]")).startsWith("a.yml, line 1: 'include' forms a cycle");
    }

    @Test
    void aLargeFileThatIncludesItselfIsRefusedByItsSize() {
        String file = "include: [a.yml]\n" + StackFolder.service("command: [" + "a,".repeat(115_000) + "]");
        assertThat(folder.problems(file)).contains("forms a cycle", "8 MiB");
    }

    @Test
    void aLongNameIsShortenedAndStaysAnAlias() {
        String key = "consumer-".repeat(7).substring(0, 62);
        List<ServiceSpec> specs = folder.read(folder.write("a.yml",
                "services: {%s: {image: a}, web: {image: a, depends_on: [%1$s]}}".formatted(key))).services();
        assertThat(specs.get(0).getAnnotations().getName()).hasSize(63).isEqualTo(Stacks.serviceName("s", key));
        assertThat(specs.get(0).getTask().getNetworks(0).getAliasesList()).contains(key);
        assertThat(ServiceSettings.DEPENDS_ON.of(specs.get(1))).containsExactly(Stacks.serviceName("s", key));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        user: a                                             | 300
        volumes: [/data]                                    | 86400
        healthcheck: {start_period: 1h}                     | 3600
        deploy: {labels: [osmia.min-start-period=7s]}       | 7
        deploy: {update_config: {failure_action: rollback}} | 0
        """)
    void aTaskGetsTimeForItsFirstStart(String key, long seconds) {
        ServiceSpec spec = folder.spec(key);
        Task task = Task.newBuilder().setSpec(spec.getTask()).setServiceAnnotations(spec.getAnnotations()).build();
        assertThat(StartPeriod.extended(spec.getTask().getContainer(), task).getHealthcheck().getStartPeriod()
                .getSeconds()).isEqualTo(seconds);
    }

    @Test
    void equalBuildsAreMadeOnceAndAnImageStandsInForMissingSources() {
        Stack stack = folder.read(folder.write("a.yml", """
                services:
                  web: {build: &build {context: app, dockerfile: Other, args: [A=1], target: last, no_cache_filter: last}}
                  worker: {build: *build}
                  published: {build: ., image: app}
                """));

        assertThat(stack.builds()).map(ImageBuild::arguments)
                .containsExactly(
                        List.of("--build-arg=A=1", "--target=last", "--no-cache-filter=last",
                                "--file=" + dir + "/app/Other", dir + "/app"));
    }
}
