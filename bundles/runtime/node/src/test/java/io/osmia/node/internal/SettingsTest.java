package io.osmia.node.internal;

import static io.osmia.settings.node.NodeSetting.ADVERTISE_REMOTE_API;
import static io.osmia.settings.node.NodeSetting.AVAILABILITY;
import static io.osmia.settings.node.NodeSetting.DOCKER_NAMES;
import static io.osmia.settings.node.NodeSetting.EXPIRED_GRACE;
import static io.osmia.settings.node.NodeSetting.GENERIC_NODE_RESOURCES;
import static io.osmia.settings.node.NodeSetting.LISTEN_CONTROL_API;
import static io.osmia.settings.node.NodeSetting.LISTEN_METRICS;
import static io.osmia.settings.node.NodeSetting.LISTEN_REMOTE_API;
import static io.osmia.settings.node.NodeSetting.LISTEN_SSH;
import static io.osmia.settings.node.NodeSetting.PLUGINS_SIGNED;
import static io.osmia.settings.node.NodeSetting.SEAL;
import static io.osmia.settings.node.NodeSetting.SSH_AUTHORIZED_KEYS;
import static io.osmia.settings.node.NodeSetting.STOP_TASKS_ON_EXIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.raft.StateException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Flags override files, and files override defaults. */
class SettingsTest {

    @TempDir
    private Path state;

    private Flags flags;

    @BeforeEach
    void directories() throws IOException {
        Files.createDirectories(state.resolve("conf"));
        flags = new Flags(state);
    }

    private Settings settings() {
        return flags.settings();
    }

    private void file(String text) throws IOException {
        Files.writeString(state.resolve("conf").resolve("io.osmia.node.cfg"), text);
    }

    @Test
    void withoutFlagsAndFilesThereAreDefaults() throws IOException {
        Settings settings = settings();

        assertThat(settings.get(LISTEN_REMOTE_API)).isEqualTo("0.0.0.0:4242");
        assertThat(settings.path(LISTEN_CONTROL_API)).isEqualTo(state.resolve("osmia.sock"));
        assertThat(settings.get(AVAILABILITY)).isEqualTo("active");
        assertThat(settings.get(ADVERTISE_REMOTE_API)).isEmpty();
        assertThat(settings.hostname()).isEqualTo(Files.readString(Path.of("/proc/sys/kernel/hostname")).strip());
        assertThat(settings.isOn(STOP_TASKS_ON_EXIT)).isFalse();
        assertThatCode(settings::requireSound).doesNotThrowAnyException();
    }

    @Test
    void anEmptyAddressOpensNoPortAndAnOutdatedTokenStopsNoNode() throws IOException {
        file("listen.remote =\n");
        assertThatThrownBy(settings()::requireSound).hasMessageContaining("listen.remote takes HOST:PORT, not ''");
        file("join.token = used\nlisten.raft =\nseal =\n");
        settings().requireSound();
        assertThat(settings().isOn(SEAL)).isTrue();
    }

    @Test
    void aFlagGoesOverAFile() throws IOException {
        file("listen.remote = 127.0.0.1:1\nhostname = of the file\n");
        flags.with("listen.remote", "127.0.0.1:2");

        assertThat(settings().get(LISTEN_REMOTE_API)).isEqualTo("127.0.0.1:2");
        assertThat(settings().hostname()).isEqualTo("of the file");
    }

    @Test
    void aFileThatIsNotUnderstoodEndsTheNodeAndNoComponent() throws IOException {
        file("hostname = \\u12\n");
        Settings settings = settings();

        assertThatThrownBy(settings::requireSound)
                .isInstanceOf(StateException.class)
                .hasMessageContaining("conf/io.osmia.node.cfg: is not understood");
    }

    @Test
    void anAvailabilityThatThereIsNotEndsTheNode() throws IOException {
        file("availability = Paused\n");
        Settings settings = settings();

        assertThatThrownBy(settings::requireSound)
                .hasMessageContaining(
                        "conf/io.osmia.node.cfg: availability must be one of active, pause, drain, not 'Paused'");
    }

    @Test
    void whatAFlagSaysWrongIsToldByTheFlagsName() {
        assertThatThrownBy(flags.with("availability", "Paused").settings()::requireSound)
                .hasMessage("--availability must be one of active, pause, drain, not 'Paused'");
        assertThatThrownBy(new Flags(state).with("expired.grace", "soon").settings()::requireSound)
                .hasMessage("--expired-grace must be a duration such as 168h or 1h30m, or 0, not 'soon'");
        assertThatThrownBy(new Flags(state).with("listen.raft", "nowhere").settings()::requireSound)
                .hasMessage("--listen-raft-api takes HOST:PORT, not 'nowhere'");
        assertThatThrownBy(
                new Flags(state).with("listen.raft", "h:1").with("listen.remote", "h").settings()::requireSound)
                .hasMessage("--listen-remote-api takes HOST:PORT, not 'h'");
        assertThatThrownBy(new Flags(state).with("listen.remote", "h:65535").settings()::requireSound)
                .hasMessage("--listen-raft-api is needed: there is no port after that of h:65535 for raft");
    }

    @Test
    void sshIsOffUntilItIsToldWhereAndForWhom() throws IOException {
        assertThat(settings().get(LISTEN_SSH)).isEmpty();
        flags.with("ssh.listen", ":4250");
        Path keys = state.resolve("conf").resolve("authorized_keys");
        assertThat(settings().path(SSH_AUTHORIZED_KEYS)).isEqualTo(keys);
        assertThatThrownBy(settings()::requireSound)
                .hasMessage("--ssh-authorized-keys is a file that can be read, not '" + keys + "'");
        Files.writeString(keys, "");
        assertThatCode(settings()::requireSound).doesNotThrowAnyException();
        assertThatThrownBy(flags.with("ssh.listen", "4250").settings()::requireSound)
                .hasMessage("--listen-ssh takes HOST:PORT, not '4250'");
    }

    @Test
    void metricsAreOffUntilItIsToldWhere() {
        assertThat(settings().get(LISTEN_METRICS)).isEmpty();
        assertThat(flags.with("metrics.listen", ":9090").settings().get(LISTEN_METRICS)).isEqualTo(":9090");
        assertThatCode(settings()::requireSound).doesNotThrowAnyException();
        assertThatThrownBy(flags.with("metrics.listen", "9090").settings()::requireSound)
                .hasMessage("--listen-metrics takes HOST:PORT, not '9090'");
    }

    @Test
    void theNamesOfTheDockerPortAreHostsAndAddresses() {
        assertThat(flags.with("listen.docker.names", "a.example, 203.0.113.7,fd00::1").settings().list(DOCKER_NAMES))
                .containsExactly("a.example", "203.0.113.7", "fd00::1");
        assertThatCode(settings()::requireSound).doesNotThrowAnyException();
        assertThatThrownBy(flags.with("listen.docker.names", "tcp://a").settings()::requireSound)
                .hasMessage("--docker-names must be a list of host names and IP addresses, not 'tcp://a'");
    }

    @Test // rule 6.15.13
    void aNodeHasOtherResourcesIfItIsTold() {
        assertThat(settings().list(GENERIC_NODE_RESOURCES)).isEmpty();
        assertThat(flags.with("generic.resources", "gpu=2,nic=eth1,nic=eth2").settings().list(GENERIC_NODE_RESOURCES))
                .hasSize(3);
        assertThatThrownBy(flags.with("generic.resources", "gpu").settings()::requireSound)
                .hasMessage("--generic-node-resources must be one number or several names for each kind, such as"
                        + " gpu=2,nic=eth1,nic=eth2, not 'gpu'");
    }

    @Test
    void raftListensOnThePortAfterTheRemoteApi() {
        assertThat(settings().listenRaftApi()).isEqualTo("0.0.0.0:4243");
        assertThat(flags.with("listen.remote", "[::1]:7000").settings().listenRaftApi()).isEqualTo("[::1]:7001");
        assertThat(flags.with("listen.remote", "127.0.0.1:0").settings().listenRaftApi()).isEqualTo("127.0.0.1:0");
        assertThat(flags.with("listen.raft", "10.0.0.1:99").settings().listenRaftApi()).isEqualTo("10.0.0.1:99");
    }

    @Test
    void theGraceOfAnExpiredCertificateIsADurationOrNone() {
        assertThat(settings().duration(EXPIRED_GRACE)).hasDays(7);
        assertThat(flags.with("expired.grace", "90m").settings().duration(EXPIRED_GRACE)).hasMinutes(90);
        assertThat(flags.with("expired.grace", "0").settings().duration(EXPIRED_GRACE)).isZero();
        Settings wrong = flags.with("expired.grace", "soon").settings();
        assertThatThrownBy(wrong::requireSound).hasMessageContaining("expired-grace").hasMessageContaining("soon");
    }

    @Test
    void aFileSaysItInManyWaysAndOfAnErrorTheLineIsTold() throws IOException {
        file("\uFEFFPlugins.Signed = Yes # by us\nlisten.remote = \"127.0.0.1:5\"\nhostname = node #1\n");
        assertThat(settings().isOn(PLUGINS_SIGNED)).isTrue();
        assertThat(settings().get(LISTEN_REMOTE_API)).isEqualTo("127.0.0.1:5");
        assertThat(settings().hostname()).isEqualTo("node #1");

        file("\nplugins.signed = sometimes\n");
        assertThatThrownBy(settings()::requireSound).hasMessageEndingWith(
                "conf/io.osmia.node.cfg: plugins.signed must be true or false, not 'sometimes' (line 2)");
    }
}
