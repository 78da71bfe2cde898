package io.osmia.stack;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A protection that a file asks for is applied, or the file is refused. */
class ProtectionsTest {

    private StackFolder folder;

    @BeforeEach
    void folder(@TempDir Path dir) {
        folder = new StackFolder(dir);
    }

    @Test
    void aStackFileConfinesItsTasksAsUnderCompose() {
        ServiceSpec spec = folder.spec("""
                network_mode: none
                security_opt: ['no-new-privileges:true']
                mem_limit: 64m
                cpus: 0.5
                pids_limit: 9
                """);

        assertThat(spec.getTask().getNetworksList()).extracting(NetworkAttachmentConfig::getTarget)
                .containsExactly("s_web-alone");
        assertThat(spec.getTask().getContainer().getPrivileges().getNoNewPrivileges()).isTrue();
        assertThat(spec.getTask().getContainer().getPidsLimit()).isEqualTo(9);
        assertThat(spec.getTask().getResources().getLimits().getMemoryBytes()).isEqualTo(64 << 20);
        assertThat(spec.getTask().getResources().getLimits().getNanoCpus()).isEqualTo(500_000_000);
        assertThat(folder.warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"enabled,false,false,false", "disabled,true,false,false", "writable,false,true,false",
        "readonly,false,false,true"})
    void aBindMountLimitsTheMountsBelowItsSource(String value, boolean leftOut, boolean writable, boolean readOnly) {
        for (boolean compose : List.of(false, true)) {
            folder.compose = compose;
            Mount.BindOptions options = folder
                    .spec("volumes: [{type: bind, source: /srv, target: /srv, read_only: true, bind: {recursive: "
                            + value + "}}]")
                    .getTask().getContainer().getMounts(0).getBindOptions();

            assertThat(List.of(options.getNonrecursive(), options.getReadonlynonrecursive(),
                    options.getReadonlyforcerecursive())).containsExactly(leftOut, writable, readOnly);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            runtime: runsc                                 | cannot have 'runtime'
            gpus: all                                      | resource:gpu
            deploy: {resources: {reservations: {devices: [{capabilities: [gpu]}]}}} | resource:gpu
            pre_stop: [{command: save}]                    | cannot have 'pre_stop'
            volume_driver: nfs                             | give each volume a 'driver'
            networks: {default: {interface_name: a}}       | cannot have 'interface_name'
            network_mode: service:vpn                      | cannot have 'network_mode: service:vpn'
            labels: {osmia.port-addresses: 127.0.0.1}      | under deploy.labels
            labels: [osmia.backup=@daily]                  | under deploy.labels
            ports: ['${BIND}:8083:80']                     | the variable BIND is not set, and a port or a mount needs it
            ports: [{target: 80, host_ip: $BIND}]          | a variable after '$' is not set
            volumes: ['${DATA}/db:/db']                    | write ${DATA:-} if it may be empty
            volumes: ['${DATA}:/db']                       | the variable DATA is not set
            command: redis-server ${FLAGS} --requirepass $DB_PASS | the command would get an empty password
            command: [redis-server, $FLAGS, '${REDIS_PASSWORD}'] | the variable REDIS_PASSWORD is not set
            user: ${UID}                                   | 'user' needs it
            deploy: {labels: ['osmia.route.middlewares=${AUTH}']} | osmia.route.middlewares needs it
            """)
    void whatWouldBeOpenIsRefusedInBothModes(String line, String problem) {
        for (boolean compose : List.of(false, true)) {
            folder.compose = compose;
            assertThat(folder.problems(StackFolder.service(line))).startsWith("a.yml, line 4: ").contains(problem);
        }
    }

    @Test
    void aStackFileIgnoresOnlyWhatDockerAccepts() {
        ServiceSpec spec = folder.spec("scale: 3\nmem_reservation: 1m\nmac_address: '02:00:00:00:00:01'");

        assertThat(spec.getReplicated().getReplicas()).isEqualTo(3);
        assertThat(spec.getTask().getResources().getReservations().getMemoryBytes()).isEqualTo(1 << 20);
        assertThat(folder.warnings).singleElement().asString().contains("mac_address").doesNotContain("scale");
        assertThat(folder.problems(StackFolder.service("volumes_from: [db]"))).contains("needs --compose");
    }

    @Test
    void aLaterFileOrAProfileTakesARefusedKeyAway() {
        Path base = folder.write("a.yml",
                "services: {web: {image: a, gpus: all}, train: {image: a, profiles: [a], gpus: all}}");

        assertThat(folder.read(base, folder.write("b.yml", "services: {web: {gpus: !reset null}}")).services())
                .hasSize(1);
    }

    @Test
    void anImageNeedsItsVariablesAlsoThroughAnEnvFile() {
        folder.write(".env", "TAG=${RELEASE}\n");
        assertThat(folder.problems("services: {web: {image: 'nginx${TAG}'}}"))
                .contains("is not set, and the image needs it");
    }

    @Test
    void aDollarSignEmptiesNoPasswordOfACommand() {
        folder.write(".env", "PW=$ecret9\n");
        assertThat(folder.problems(StackFolder.service("command: redis-server --requirepass ${PW}")))
                .contains("an empty password").doesNotContain("ecret9");
        assertThat(folder.container("command: redis-server ${FLAGS}\nuserns_mode: host").getArgsList())
                .containsExactly("redis-server");
    }

    @Test
    void anEmptyDefaultAnInactiveProfileAndALaterFileNeedNoVariable() {
        Path base = folder.write("a.yml", """
                services:
                  web: {image: 'nginx:${TAG}', ports: ['${BIND:-}:8083:80']}
                  debug: {image: app, profiles: [debug], ports: ['${PORT}:80'], volumes: ['${SOURCE}:/src']}
                """);

        assertThat(folder.read(base, folder.write("b.yml", "services: {web: {image: nginx}}")).services()).hasSize(1);
    }

    @Test
    void aNumberKeepsItsTextInTheMergedFileToo() {
        assertThat(folder.container("environment: {PIN: 0123456, V: 1.10}").getEnvList()).containsExactly("PIN=0123456",
                "V=1.10");
        assertThat(folder.problems(StackFolder.service("environment: {PIN: 0123456}"))).contains("PIN: \"0123456\"");
    }
}
