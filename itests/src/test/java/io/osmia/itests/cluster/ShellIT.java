package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Ports;
import io.osmia.itests.harness.Services;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Tmux;
import io.osmia.itests.harness.Wanted;
import io.osmia.wire.swarmkit.GetNodeRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Shells inside a node: over the socket, in a terminal, and over SSH. */
@ExtendWith(SharedCluster.class)
class ShellIT {

    private static final String HOST = "127.0.0.1";
    private static final String PROMPT = "osmia>";

    @TempDir(factory = OnDisk.class)
    static Path dir;

    private static final int PORT = Ports.free();

    private static Node node;

    @BeforeAll
    static void startNode() throws Exception {
        Path conf = Files.createDirectories(dir.resolve("node/conf"));
        Files.writeString(
                conf.resolve("authorized_keys"),
                "osmia-role=\"viewer\" " + key("viewer") + "\nosmia-role=\"operator\" " + key("operator") + "\n");
        key("stranger");
        node = new Node(dir.resolve("node"), "--listen-ssh", ":" + PORT).start();
        Services.create(node, "web", 2, "sleep", "100000");
        Services.create(node, "db", 1, "sh", "-c", "echo has started; exec sleep 100000");
        node.awaitRunning(3, Node.SOON);
    }

    @AfterAll
    static void end() throws Exception {
        if (node != null) {
            node.close();
        }
    }

    @Nested
    class ThinClient extends ThinClientCases {
        ThinClient() throws IOException {
            super(node, dir);
        }
    }

    private static String key(String name) throws Exception {
        Path file = dir.resolve(name);
        Distribution.Result made = Distribution.run(Map.of(), List.of(
                Wanted.command("ssh-keygen", "openssh-client").toString(),
                "-q", "-t", "ed25519", "-N", "", "-C", name + "@test", "-f", file.toString()));
        assertThat(made.code()).as(made.err()).isZero();
        return Files.readString(dir.resolve(name + ".pub")).strip();
    }

    @Test
    void operatorsSeeBundlesAndComponents() {
        assertThat(node.cli("shell", "lb | grep store").out()).containsPattern("active .*osmia.*store").hasLineCount(1);
        assertThat(node.cli("shell", "headers 0").out()).contains("Bundle-SymbolicName = org.apache.felix.framework");
        assertThat(node.cli("shell", "scr:list").out()).contains("ShellService in bundle");
        assertThat(node.cli("shell", "scr:info io.osmia.console.internal.gogo.ShellService").out())
                .contains("Component Description:", "SATISFIED");
        assertThat(node.cli("shell", "scr:disable x").err()).contains("cannot run");
        assertThat(node.cli("shell", "info").err()).contains("there is no command 'info'");
    }

    @Test
    void felixUsersFindTheirCommands() {
        assertThat(node.cli("shell", "lb -s").out()).contains("org.apache.felix.framework");
        assertThat(node.cli("shell", "lb -l FELIX.framework").out()).contains("System Bundle").hasLineCount(2);
        assertThat(node.cli("shell", "lb -x").code()).isEqualTo(2);
        assertThat(node.cli("shell", "help lb; help scr:info; help").out())
                .contains("felix:lb - lists", "-s, --symbolicname", "scr:info - Dump", "  gogo:each");
        assertThat(node.cli("shell", "inspect cap service").out())
                .contains("service; io.osmia.api.executor.Executor", "used by");
        assertThat(node.cli("shell", "inspect r *.package io.osmia.strategy.spread").out())
                .containsPattern("osgi.wiring.package; io.osmia.api.scheduling .* from ");
        Map.of("stop 5", "remove", "felix:update 5", "update", "refresh", "update", "install a.jar", "install")
                .forEach((line, verb) -> assertThat(node.cli("shell", line).err()).contains("'plugin " + verb));
    }

    @Test
    void aScriptRunsByStatementsUntilASyntaxError() throws Exception {
        Path script = Files.writeString(dir.resolve("script"), "\ufeff" + """
                if { service ls | grep nothing } {
                  echo wrong
                }
                each (service ls | where name=db | get name) {
                  echo "found
                $it"
                }
                }
                echo wrong
                """.replace("\n", "\r\n"));
        for (List<String> shell : operatorShells()) {
            Distribution.Result result =
                    Distribution.run(Map.of(), List.of("sh", "-c", String.join(" ", shell) + " < " + script));
            assertThat(result.out()).isEqualTo("found\ndb\n");
            assertThat(result.err()).contains("line 8 is not understood");
            assertThat(result.code()).isEqualTo(2);
        }
    }

    @Test
    void aTerminalContinuesBlocksAndCompletesComponents() throws Exception {
        for (List<String> shell : operatorShells()) {
            try (Tmux tmux = new Tmux(dir.resolve("tmux-" + shell.size()), 120, 100, String.join(" ", shell))) {
                tmux.awaitPrompt(PROMPT).type("if { service ls | grep nothing } {", "Enter").awaitPrompt("\n>");
                tmux.type("echo wrong", "Enter", "} {", "Enter", "echo right", "Enter", "versi", "Tab", "}", "Enter");
                assertThat(tmux.awaitText("osmia version")).contains("\nright").doesNotContain("\nwrong");
                tmux.awaitPrompt(PROMPT).type("scr:", "Tab").awaitText("scr:list");
                tmux.type("i", "Tab", "io.osmia.console.internal.gogo.Sh", "Tab", "Enter").awaitText("SATISFIED");
            }
        }
    }

    private static List<List<String>> operatorShells() {
        return List.of(List.of(Distribution.launcher(), "--socket", node.socket().toString(), "shell"),
                command(identity("operator")));
    }

    @Test
    void oneLineIsRunInsideTheNode() throws Exception {
        // Includes the blanks around the column, since a random id may contain any short name.
        Distribution.Result found = node.cli("shell", "osmia:service ls | grep ' web '");
        assertThat(found.err()).isEmpty();
        assertThat(found.code()).isZero();
        assertThat(found.out()).contains(" web ").hasLineCount(1);
        assertThat(node.cli("shell", "service ls | where name=db | get replicas;"
                + " task ls | where 'desired state'=RUNNING | count;"
                + " strategy ls | where name=spread | get services;"
                + " executor ls | get executors | grep -v process").out())
                .isEqualTo("1/1\n3\n2\n");
        Distribution.Result refused =
                node.cli("shell",
                        "quickstart || service ls > " + dir.resolve("file") + " || service ls | grep nothing");
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err()).contains("'quickstart' cannot run");
        assertThat(dir.resolve("file")).doesNotExist();
    }

    @Test
    void aTerminalHasCompletionAndTables() throws Exception {
        try (Tmux tmux = new Tmux(dir.resolve("tmux"), 100, 30,
                Distribution.launcher() + " --socket " + node.socket() + " shell; echo left with $?; sleep 100")) {
            tmux.awaitPrompt(PROMPT);
            tmux.type("servi", "Tab", "l", "Tab").awaitText("logs");
            tmux.type("s", "Enter");
            tmux.awaitText("1/1");
            assertThat(tmux.awaitText("2/2")).contains("Name", "web", "1/1");
            tmux.type("service inspect w", "Tab", "Enter");
            assertThat(tmux.awaitText("Template")).contains("service inspect web");
            tmux.type("service logs --follow db", "Enter").awaitText("has started");
            tmux.type("C-c").awaitText("interrupted");
            tmux.type("version", "Enter").awaitText("osmia version");
            tmux.type("nonsense", "Enter").awaitText("there is no command 'nonsense'");
            tmux.awaitPrompt(PROMPT).type("C-d").awaitText("left with 2");
            tmux.type("echo").type("C-c");
        }
    }

    @Test
    void aKeyLetsInByItsRole() throws Exception {
        assertThat(ssh("operator", "service ls | where name=web | get replicas").out()).isEqualTo("2/2\n");
        assertThat(ssh("viewer", "service ls | grep web").out()).contains("web");
        Distribution.Result refused = ssh("viewer", "service rm web");
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err()).contains("'service rm' needs the role operator");
        assertThat(ssh("operator", "node leave").err()).contains("'osmia node leave' cannot run");
        assertThat(ssh("viewer", "(service ls) getClass").err()).contains("needs the role operator");
        assertThat(node.running()).hasSize(3);
        assertThat(ssh("operator", "node update --label-add by=ssh " + node.id().orElseThrow()).err()).isEmpty();
        assertThat(ssh("operator", "audit").out())
                .containsPattern("viewer@test +ssh +.*service rm +PERMISSION_DENIED")
                .containsPattern("operator@test +ssh +Control.UpdateNode .* OK");
        assertThat(node.logText()).containsPattern("logged in as viewer, by the key .*viewer@test");
    }

    @Test
    void aCommandWithATerminalShowsEscapeSequencesAsText() throws Exception {
        List<String> terminal = Stream.concat(identity("operator").stream(), Stream.of("-tt")).toList();

        assertThat(Distribution.run(Map.of("TERM", "xterm"), command(terminal, "echo 'a\u001b[2J' | grep a")).out())
                .contains("a\\x1b[2J");
    }

    @Test
    void theManagerRedactsItsAnswersForAViewer() throws Exception {
        assertThat(ssh("operator", "cluster ls --format json").out()).contains("SWMTKN");
        assertThat(ssh("viewer", "cluster ls --format json").out()).contains("default").doesNotContain("SWMTKN");
    }

    @Test
    void nothingButAKnownKeyLetsIn() throws Exception {
        assertThat(ssh("stranger", "version").err()).contains("Permission denied (publickey)");
        Distribution.Result password = Distribution.run(Map.of(), command(
                List.of("-o", "PubkeyAuthentication=no", "-o",
                        "PreferredAuthentications=password,keyboard-interactive"),
                "version"));
        assertThat(password.code()).isEqualTo(255);
        assertThat(password.err()).contains("Permission denied (publickey)");
        Path keys = node.stateDir().resolve("conf/authorized_keys");
        String all = Files.readString(keys);
        FutureTask<Distribution.Result> open = new FutureTask<>(
                () -> ssh("operator", "node update --label-add open=yes " + node.id().orElseThrow() + "; events"));
        Thread.startVirtualThread(open);
        Awaitility.await().atMost(Node.SOON).until(() -> node.control()
                .getNode(GetNodeRequest.newBuilder().setNodeId(node.id().orElseThrow()).build())
                .getNode().getSpec().getAnnotations().containsLabels("open"));
        Files.writeString(keys, all.replace("osmia-role=\"operator\"", "# osmia-role=\"operator\""));
        assertThat(open.get(2, TimeUnit.MINUTES).code()).as("the open session is ended").isEqualTo(255);
        assertThat(node.cli("audit").out()).contains("SSH.Login", "SSH.Session");
        assertThat(ssh("operator", "version").err()).contains("Permission denied (publickey)");
        Files.writeString(keys, all);
        assertThat(ssh("operator", "version").code()).isZero();
    }

    @Test
    void aTerminalByKeyIsOneOfItsRole() throws Exception {
        List<String> words = new ArrayList<>(identity("viewer"));
        words.add("-t");
        try (Tmux tmux = new Tmux(dir.resolve("tmux-ssh"), 100, 30, String.join(" ", command(words)))) {
            tmux.awaitText("osmia (viewer)>");
            tmux.type("service i", "Tab", "w", "Tab", "Enter");
            assertThat(tmux.awaitText("Template")).contains("service inspect web");
            tmux.type("service rm web", "Enter").awaitText("needs the role operator");
            tmux.type("exit", "Enter");
        }
        assertThat(node.running()).hasSize(3);
    }

    /** The SSH server registers a security provider for the whole JVM, which changes the algorithm names of keys. */
    @Test
    void aWorkerJoinsWhileASessionIsOpen() throws Exception {
        List<String> words = new ArrayList<>(identity("viewer"));
        words.add("-t");
        try (Tmux tmux = new Tmux(dir.resolve("tmux-join"), 100, 30, String.join(" ", command(words)));
                Node worker = new Node(
                        dir.resolve("worker"), "--hostname", "worker", "--join-addr", node.remoteAddress())) {
            tmux.awaitText("osmia (viewer)>");
            worker.environment("OSMIA_JOIN_TOKEN", node.cli("cluster", "join-token", "-q", "worker").out().strip());

            worker.launch();

            Awaitility.await("the worker is READY")
                    .atMost(Node.SOON)
                    .until(() -> node.cli("shell", "node ls | where name=worker | get status").out(),
                            "READY\n"::equals);
            tmux.type("exit", "Enter");
        }
        assertThat(node.cli("node", "rm", "--force", "worker").code()).isZero();
    }

    @Test
    void wrongSettingsEndTheNode() throws Exception {
        Path keys = Files.writeString(dir.resolve("keys"), key("other") + "\n");
        Distribution.Result none = Distribution.osmia("node", "--state-dir", dir.resolve("no").toString(),
                "--listen-remote-api", HOST + ":0", "--listen-ssh", ":0");
        assertThat(none.err()).contains("--ssh-authorized-keys", "conf/authorized_keys").hasLineCount(1);
        assertThat(none.code()).isEqualTo(1);
        Distribution.Result unsaid = Distribution.osmia("node", "--state-dir", dir.resolve("no").toString(),
                "--listen-remote-api", HOST + ":0", "--listen-ssh", ":0", "--ssh-authorized-keys", keys.toString());
        assertThat(unsaid.err()).contains(keys + ", line 1: the key has no role");
        assertThat(unsaid.code()).isEqualTo(1);
    }

    private static Distribution.Result ssh(String key, String line) throws Exception {
        return Distribution.run(Map.of(), command(identity(key), line));
    }

    private static List<String> identity(String key) {
        return List.of("-o", "IdentitiesOnly=yes", "-i", dir.resolve(key).toString());
    }

    private static List<String> command(List<String> more, String... line) {
        List<String> all = new ArrayList<>(List.of(
                Wanted.command("ssh", "openssh-client").toString(),
                "-F", "none", "-p", Integer.toString(PORT), "-l", "osmia",
                "-o", "StrictHostKeyChecking=no", "-o", "UserKnownHostsFile=/dev/null", "-o", "LogLevel=ERROR",
                "-o", "IdentityAgent=none"));
        all.addAll(more);
        all.add(HOST);
        all.addAll(List.of(line));
        return all;
    }
}
