package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import io.osmia.client.OsmiaClient;
import io.osmia.client.reboots.Reboots;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.Ports;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.problems.Operator;
import io.osmia.text.HostPort;
import io.osmia.wire.osmia.ServicePlan;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Commands reach a node through OpenSSH's client and server, which a pipe connects. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class LaptopIT {

    @TempDir
    private static Path dir;

    private static Cluster cluster;
    private static Operator operator;
    private static String url;
    private static Map<String, String> laptop;

    private final List<Process> forwards = new ArrayList<>();

    @BeforeAll
    static void aNodeBehindSsh() throws Exception {
        Wanted.command("sshd", "openssh-server");
        cluster = Cluster.in(dir);
        operator = new Operator(cluster.found("m1"));
        Path oddName = Files.createSymbolicLink(dir.resolve("it's $(a) node"), operator.manager().stateDir());
        url = "ssh://server" + oddName.resolve("osmia.sock");
        laptop = Map.of("XDG_CONFIG_HOME", dir.toString(), "OSMIA_CONTEXT", "prod", "PATH",
                dir + ":" + System.getenv("PATH"));
        Distribution.Result setup = Distribution.run(Map.of(), List.of("sh", "-ec", """
                cd "$0"
                [ "$(id -u)" != 0 ] || mkdir -p /run/sshd
                ssh-keygen -q -t ed25519 -N '' -f key
                cat >sshd_config <<END
                HostKey $0/key
                AuthorizedKeysFile $0/key.pub
                StrictModes no
                LogLevel quiet
                ForceCommand printf 'a greeting of the login shell'; export PATH=$1/bin:\\$PATH OSMIA_JAVA_HOME=$2; eval "\\$SSH_ORIGINAL_COMMAND"
                END
                { echo 'ForceCommand echo "Please login as the user admin"; exit 142'; cat sshd_config; } >cloud_config
                cat >ssh_config <<END
                IdentityFile $0/key
                UserKnownHostsFile $0/known_hosts
                StrictHostKeyChecking accept-new
                RequestTTY force
                Host server
                ProxyCommand $(command -v sshd) -i -e -f $0/sshd_config
                Host cloud
                ProxyCommand $(command -v sshd) -i -e -f $0/cloud_config
                Host *
                ProxyCommand false
                END
                printf '#!/bin/sh\\nexec %s -F %s "$@"\\n' "$(command -v ssh)" "$0/ssh_config" >ssh
                chmod +x ssh
                """, dir.toString(), Distribution.HOME.toString(), System.getProperty("java.home")));
        assertThat(setup.code()).as(setup.err()).isZero();
        runs("context", "set", "prod", url);
    }

    @AfterEach
    void endForwards() throws InterruptedException {
        for (Process forward : forwards) {
            forward.destroy();
            forward.waitFor();
        }
    }

    @AfterAll
    static void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void theAnswerOfALoginThatGivesNoShellIsShown() throws Exception {
        assertThat(tries("--host", "ssh://cloud", "node", "ls").err()).contains("Please login as the user admin");
    }

    @Test
    void theAuditRecordsOfCommandsAndOfTheShellNameTheLogin() throws Exception {
        runs("--host", url, "network", "create", "by-command");
        runs("shell", "network create by-shell");
        for (String network : List.of("by-command", "by-shell")) {
            assertThat(operator.runs("audit --format json --object " + network))
                    .contains("\"name\": \"" + System.getProperty("user.name") + '"', "\"way\": \"socket\"");
        }
    }

    @Test
    void aContextUsesAManagerThatAnswersAndBeginsWithItNextTime() throws Exception {
        runs("context", "set", "two", "ssh://dead", url);
        assertThat(runs("--context", "two", "node", "ls")).contains("m1");
        assertThat(runs("context", "ls")).contains(url + " ssh://dead");
        Distribution.Result nobody = tries("--host", "ssh://dead", "node", "ls");
        assertThat(nobody.code()).isEqualTo(3);
        assertThat(nobody.err()).startsWith("osmia: dead: ");
    }

    @Test
    void aContextRefusesAMachineThatHasMovedToAnotherCluster(@TempDir Path elsewhere) throws Exception {
        Path state = Files.createSymbolicLink(dir.resolve("moving"), operator.manager().stateDir());
        runs("context", "set", "former", "ssh://server" + state.resolve("osmia.sock"));
        runs("--context", "former", "node", "ls");
        try (Cluster other = Cluster.inJvm(elsewhere)) {
            Files.delete(state);
            Files.createSymbolicLink(state, other.found("stranger").stateDir());
            assertThat(tries("--context", "former", "node", "ls").err())
                    .contains("belongs to another cluster than former");
        }
    }

    @Test
    void theDashboardIsForwarded() throws Exception {
        URI link = URI.create(firstLine("dashboard"));
        assertThat(link.getPort()).isNotEqualTo(URI.create(operator.runs("dashboard").strip()).getPort());
        try (InputStream page = link.resolve("/logo.svg").toURL().openStream()) {
            assertThat(page).asString(StandardCharsets.UTF_8).contains("<svg");
        }
    }

    @Test
    void aForwardedPortOutlastsItsTaskAndReachesNoOtherProgram() throws Exception {
        Wanted.command("busybox", "busybox-static");
        int port = Ports.free();
        operator.runs("service create --name echo --wait --ready tcp://:" + port + " osmia/host busybox nc -ll -p "
                + port + " -e cat");
        HostPort local = forward("echo", port);
        assertEchoes(local);
        operator.runs("service restart --wait echo");
        assertEchoes(local);
        assertThat(operator.runs("audit --object echo.1")).contains("TaskExecs.Exec");

        try (ServerSocket stranger = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket(local.host(), forward("echo.1", stranger.getLocalPort()).port())) {
            assertThatExceptionOfType(SocketException.class).isThrownBy(client.getInputStream()::read);
            Awaitility.await().atMost(Node.SOON)
                    .untilAsserted(
                            () -> assertThat(dir.resolve("errors")).content().contains("belongs to another program"));
        }
    }

    @Test
    void theDoctorNamesWhatIsMissingUntilItsCommandsHaveRun() throws Exception {
        Distribution.Result before = tries("cluster", "doctor");
        assertThat(before.code()).isEqualTo(1);
        assertThat(before.out())
                .contains("1 of the 3 managers", "--preset ping", "--backup-restic", "plugin set reboots")
                .doesNotContain("not checked", "stall these machines");
        assertThat(operator.tries("plugin set reboots window=sundays").err()).contains("a schedule has five fields");
        operator.runs("plugin set reboots", "window=0 1 * * 0");
        assertThat(operator.tries("cluster doctor").out()).containsPattern("(?s)volumes +ok.*reboots +ok");

        operator.runs("alert add alive http://127.0.0.1:" + Ports.free() + " --preset ping");
        assertThat(operator.tries("cluster doctor").out()).contains("--preset ntfy").doesNotContain("--preset ping");
        operator.runs("alert rm alive");
    }

    @Test
    void aNodeThatWouldNotStartAgainIsNotRebooted() {
        assertThat(operator.tries("node reboot --all --plan").err()).contains("m1 cannot be rebooted",
                "not a systemd service");
    }

    @Test
    void noRoundBeginsADrainThatTheGateWouldNeverLetEnd() {
        operator.runs("service create --name trio --replicas 3 --max-unavailable 1 --wait osmia/host sleep 600");
        OsmiaClient client = OsmiaClient.over(operator.manager().channel());
        var node = client.nodes().get("m1");
        Reboots reboots = new Reboots(client);
        List<ServicePlan> plan = reboots.planDrain(node.getId());
        assertThat(reboots.veto(node, plan, false)).get().asString().startsWith("trio would have too few");
        assertThat(reboots.veto(node, plan, true)).isEmpty();
        assertThat(reboots.staying(node, plan)).containsExactly("trio");
        operator.runs("service update --label-rm osmia.max-unavailable trio");
        assertThat(reboots.veto(node, reboots.planDrain(node.getId()), false)).isEmpty();
    }

    /** The answer is larger than all buffers on its way, and ends only after the client has closed its side. */
    private static void assertEchoes(HostPort address) throws Exception {
        byte[] sent = new byte[8 << 20];
        new Random(1).nextBytes(sent);
        try (Socket client = new Socket(address.host(), address.port())) {
            FutureTask<byte[]> answer = new FutureTask<>(client.getInputStream()::readAllBytes);
            Thread.startVirtualThread(answer);
            client.getOutputStream().write(sent);
            client.shutdownOutput();
            assertThat(Arrays.mismatch(answer.get(), sent)).as("the first wrong byte").isEqualTo(-1);
        }
    }

    private HostPort forward(String target, int port) throws IOException {
        return HostPort.parse(firstLine("service", "forward", target, "0:" + port).split(" ", 2)[0]);
    }

    private String firstLine(String... words) throws IOException {
        ProcessBuilder command = new ProcessBuilder(osmia(words)).redirectError(dir.resolve("errors").toFile());
        command.environment().putAll(laptop);
        forwards.add(command.start());
        return assertThat(forwards.getLast().inputReader().readLine()).as(Files.readString(dir.resolve("errors")))
                .isNotNull().actual();
    }

    private static String runs(String... words) throws Exception {
        Distribution.Result result = tries(words);
        assertThat(result.code()).as(result.err()).isZero();
        return result.out();
    }

    private static Distribution.Result tries(String... words) throws Exception {
        return Distribution.run(laptop, osmia(words));
    }

    private static List<String> osmia(String... words) {
        return Stream.concat(Stream.of(Distribution.launcher()), Stream.of(words)).toList();
    }
}
