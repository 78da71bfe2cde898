package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.Status;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Errors are one line and an exit code that tells their kind. */
class ErrorsTest {

    private Cli cli;

    @BeforeEach
    void startNode() throws IOException {
        cli = new Cli();
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    private String fails(int code, String... words) {
        Cli.Result result = cli.run(words);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).startsWith("osmia: ").endsWith("\n");
        assertThat(result.err().lines()).hasSize(1);
        assertThat(result.code()).as(result.err()).isEqualTo(code);
        return result.err().strip().substring("osmia: ".length());
    }

    @Test
    void whatTheNodeRefusesIsSaidInItsWords() {
        cli.control.refusal =
                Status.INVALID_ARGUMENT.withDescription("ContainerSpec: image reference\nmust be provided");
        assertThat(fails(1, "service", "create", "--name", "a", "--image", "i"))
                .isEqualTo("ContainerSpec: image reference must be provided");
    }

    @Test
    void aCallThatTheManagerLacksIsNamedWithTheRemedy() {
        assertThat(fails(1, "problem", "ls")).isEqualTo("the manager or its leader does not have this call"
                + " (Method not found: osmia.v1.Problems/ListProblems): it runs SwarmKit or the previous release of Osmia;"
                + " upgrade the managers");
    }

    @Test
    void swarmKitGetsAStackButNoAtomicDeployment() throws IOException {
        String file =
                Files.writeString(cli.folder().resolve("stack.yml"), "services: {web: {image: nginx}}").toString();

        assertThat(fails(1, "stack", "deploy", "--atomic", "-c", file, "shop")).contains("it runs SwarmKit");
        assertThat(cli.control.changes).isEmpty();

        Cli.Result plain = cli.run("stack", "deploy", "--detach", "-c", file, "shop");
        assertThat(plain.code()).as(plain.err()).isZero();
        assertThat(plain.out()).contains("service shop_web created");
    }

    @Test
    void aNameThatIsNotAllowedIsShownWithWhatIs() {
        cli.control.refusal = Status.INVALID_ARGUMENT.withDescription("name must be valid as a DNS name component");
        String allowed = "name must be valid as a DNS name component: 'my web' may only have letters, digits, - and _,"
                + " and needs a letter or digit at both ends";
        assertThat(fails(1, "service", "create", "--name", "my web", "--image", "i")).isEqualTo(allowed);
        assertThat(fails(1, "network", "create", "my web")).isEqualTo(allowed);
    }

    @Test
    void whoMakesASecondIngressNetworkIsToldHowToRemoveTheFirst() {
        String id = "abcdefghijklmnopqrstuvwx1";
        cli.control.networks.add(Samples.network(id, "ingress", "10.0.0.0/24"));
        cli.control.refusal = Status.ALREADY_EXISTS
                .withDescription("ingress network (" + id + ") is already present");
        assertThat(fails(1, "network", "create", "--ingress", "mine")).isEqualTo(
                "ingress network (ingress) is already present; 'osmia network rm ingress' removes it");
    }

    @Test
    void fixedTextsOfTheApiComeWithAdvice() {
        assertThat(advice(Status.UNKNOWN, "plugin \"vault\" not found"))
                .isEqualTo("; start it on each manager, with the socket /run/docker/plugins/vault.sock");
        assertThat(advice(Status.NOT_FOUND, "plugin wasm not found")).isEqualTo("; 'osmia plugin ls' lists them");
        assertThat(advice(Status.PERMISSION_DENIED, "network back not manually attachable")).contains("--attachable");
        assertThat(advice(Status.INVALID_ARGUMENT, "value 'a >= 1' is invalid (constraint 'where==a >= 1')"))
                .contains("ge for");
    }

    private String advice(Status status, String refusal) {
        cli.control.refusal = status.withDescription(refusal);
        String said = fails(1, "network", "create", "back");
        assertThat(said).startsWith(refusal);
        return said.substring(refusal.length());
    }

    @Test
    void objectsInRefusalsHaveTheirNames() {
        String service = "abcdefghijklmnopqrstuvwx1";
        String gone = "abcdefghijklmnopqrstuvwx2";
        cli.control.services.add(Samples.service(service, "shop", 1));
        cli.control.networks.add(Samples.network("net", "back", "10.0.1.0/24"));
        cli.control.refusal = Status.FAILED_PRECONDITION
                .withDescription("network " + gone + " is in use by service " + service);
        assertThat(fails(1, "network", "rm", "back"))
                .isEqualTo("network " + gone + " is in use by service shop");
        assertThat(fails(1, "--no-resolve", "network", "rm", "back")).endsWith("by service " + service);
    }

    @Test
    void aRevokedCertificateIsCalledThat() {
        cli.control.refusal = Status.PERMISSION_DENIED
                .withDescription("Permission denied: unauthorized peer role: rpc error: code = PermissionDenied desc ="
                        + " Permission denied: node anna was removed from swarm");
        assertThat(fails(1, "network", "create", "back"))
                .isEqualTo("the certificate of anna is not accepted any more: it was revoked, or the node was removed");
    }

    @Test
    void aNameThatIsTakenIsSaid() {
        cli.control.refusal = Status.UNKNOWN.withDescription("name conflicts with an existing object");
        assertThat(fails(1, "network", "create", "back"))
                .isEqualTo("network back already exists; choose another name");
        assertThat(fails(1, "service", "create", "--name", "web", "--image", "i"))
                .isEqualTo("service web already exists; choose another name");
        assertThat(fails(1, "volume", "create", "--driver", "d", "data"))
                .isEqualTo("volume data already exists; choose another name");
    }

    @Test
    void aNodeThatGoesAwayIsNotReachable() {
        cli.control.refusal = Status.UNAVAILABLE.withDescription("gone");
        assertThat(fails(3, "service", "create", "--name", "a", "--image", "i")).contains("was lost: gone");
    }

    @Test
    void aNodeThatSaysItselfWhatToDoIsNotGone() {
        cli.control.refusal = Status.UNAVAILABLE.withDescription("it knows no leader; try again");
        assertThat(fails(3, "service", "create", "--name", "a", "--image", "i"))
                .isEqualTo("it knows no leader; try again");
    }

    /** Each row has the node's status and description, and the expected exit code and message. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UNKNOWN | | 1 | this was not applied: the leader changed, or was too busy; try again
            UNKNOWN | ' (the log did not advance for 30 s)' | 1 | this was not applied: the leader changed, or was too busy; try again
            UNAVAILABLE | ' (outcome unknown: the next leader may still commit it; look before trying again)' | 3 | this may or may not have been applied: the leader changed, or was too busy; check the result before you try again
            FAILED_PRECONDITION | | 1 | this may or may not have been applied: the leader changed, or was too busy; check the result before you try again
            """)
    void whileTheLeaderChangesItIsSaidWhetherToTryAgain(Status.Code code, String more, int exit, String said) {
        cli.control.refusal = code.toStatus()
                .withDescription("raft: failed to process the request: node lost leader status"
                        + (more == null ? "" : more));
        assertThat(fails(exit, "service", "create", "--name", "a", "--image", "i")).isEqualTo(said);
    }

    @ParameterizedTest
    @EnumSource(value = Status.Code.class, names = {"UNAVAILABLE", "DEADLINE_EXCEEDED"})
    void aNodeThatTellsOfOtherManagersIsNotGone(Status.Code code) {
        cli.control.refusal = code.toStatus().withDescription("raft: node n2: no answer");
        assertThat(fails(3, "service", "create", "--name", "a", "--image", "i")).isEqualTo("raft: node n2: no answer");
    }

    @Test
    void anAnswerOfManyMegabytesIsTaken() {
        var service = Samples.service("id", "a", 1);
        cli.control.services.add(service);
        for (int i = 1; i <= 3000; i++) {
            cli.control.tasks
                    .add(Samples.failing(Samples.task("t" + i, service, i, TaskState.PENDING), "x".repeat(3000)));
        }
        Cli.Result result = cli.run("service", "ps", "a", "-q");
        assertThat(result.err()).isEmpty();
        assertThat(result.out().lines()).hasSize(3000);
    }

    @Test
    void aSocketThatIsNotThereIsNamed() {
        Path socket = cli.folder().resolve("none");
        assertThat(fails(3, "--socket", socket.toString(), "node", "ls"))
                .startsWith(
                        "no node at " + socket + " (no such socket; workers have no control socket); is one running?")
                .contains("osmia quickstart")
                .contains("osmia node --state-dir DIR");
    }

    @Test
    void aNodeThatIsStartingHasNoSocketYet() throws IOException {
        Path socket = cli.folder().resolve("later");
        Path lock = cli.folder().resolve("node.lock");
        Files.writeString(lock, ProcessHandle.current().pid() + "\n");
        assertThat(fails(3, "-s", socket.toString(), "node", "ls"))
                .startsWith("the node of " + socket + " runs without this socket: it is still starting");
        Files.setLastModifiedTime(lock, FileTime.from(Instant.now().minus(Duration.ofDays(1)))); // before this process
        assertThat(fails(3, "-s", socket.toString(), "node", "ls")).startsWith("no node at " + socket);
        Files.writeString(lock, Long.MAX_VALUE + "\n");
        assertThat(fails(3, "-s", socket.toString(), "node", "ls")).startsWith("no node at " + socket);
    }

    @Test
    void aSocketThatNobodyServesIsNotReachable() throws IOException {
        Path socket = cli.folder().resolve("dead");
        Files.createFile(socket);
        assertThat(fails(3, "node", "ls", "-s", socket.toString())).contains("(nothing answers)");
    }

    @Test
    void aSocketPathThatNoKernelTakesIsRefusedBeforeItIsTried() {
        assertThat(fails(3, "-s", "/" + "x".repeat(107), "node", "ls"))
                .contains("108 bytes, the limit for a unix socket is 107");
    }

    @Test
    void wrongUsagePointsToTheHelp() {
        assertThat(fails(2, "foo")).isEqualTo("'osmia' has no command 'foo' (see 'osmia --help')");
        assertThat(fails(2, "service", "foo"))
                .isEqualTo("'osmia service' has no command 'foo' (see 'osmia service --help')");
        assertThat(fails(2, "service", "ls", "--foo"))
                .isEqualTo("Unknown option: '--foo' (see 'osmia service ls --help')");
        assertThat(fails(2, "service", "rm"))
                .isEqualTo("Missing required parameter: 'SERVICE' (see 'osmia service rm --help')");
        assertThat(fails(2, "service", "ls", "x", "y"))
                .isEqualTo("'osmia service ls' takes no 'x' (see 'osmia service ls --help')");
        assertThat(fails(2, "service", "ls", "--format", "xml")).contains("--format");
    }

    /** Each row has arguments that a docker user would type, and the expected message. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            --name web --memory 512m nginx | Unknown option: '--memory'; did you mean '--memory-limit'?
            --name web --memory=512m | Unknown option: '--memory'; did you mean '--memory-limit'?
            --name web --restart always | Unknown option: '--restart'; did you mean '--restart-condition'?
            -e A=1 -p 8080:80 --cpus 2 i | Unknown option: '--cpus'; did you mean '--cpu-limit'?
            --command sh -c date | Unknown option: '-c'; did you mean '--args -c'?
            --frob --cpus=1 | Unknown options: '--frob', '--cpus'; did you mean '--cpu-limit'?
            """)
    void whoKnowsDockerIsToldTheFlagsOfHere(String typed, String said) {
        assertThat(fails(2, ("service create " + typed).split(" ")))
                .isEqualTo(said + " (see 'osmia service create --help')");
    }

    @Test
    void aWordWithBlanksIsQuotedWhereItIsToBeTypedAgain() {
        assertThat(fails(2, "service", "create", "--name", "a", "--image", "i", "echo it's"))
                .startsWith(
                        "'echo it's' is unexpected after --image; to pass arguments to the program, write --args 'echo it'\\''s'");
    }

    @ParameterizedTest
    @CsvSource({"ps,service ps", "logs,service logs", "exec,task exec", "swarm,cluster"})
    void commandsOfDockerAreNamedAsTheyAreHere(String typed, String here) {
        assertThat(fails(2, typed, "-p", "80:80", "nginx"))
                .isEqualTo("'osmia' has no command '" + typed + "'; did you mean '" + here + "'? (see 'osmia --help')");
        assertThat(cli.run(("help " + here).split(" ")).code()).isZero();
        assertThat(fails(2, "network", typed)).doesNotContain(here);
    }

    @Test
    void nameAndImageAreMandatory() {
        assertThat(fails(2, "service", "create", "--name", "a"))
                .isEqualTo("the service needs an image: osmia service create --name NAME IMAGE");
    }

    @Test
    void aFlagOfSwarmctlThatIsNotThereYetSaysSo() {
        assertThat(fails(2, "service", "create", "--name", "a", "--image", "i", "--npipe", "value"))
                .isEqualTo("--npipe is not supported yet");
        assertThat(fails(2, "service", "update", "--npipe=value", "a")).isEqualTo("--npipe is not supported yet");
        assertThat(cli.control.changes).isEmpty();
    }

    @Test
    void aTimeoutWithoutWaitIsRefusedBeforeAnythingIsDone() {
        cli.control.services.add(Samples.service("id", "a", 1));
        String message = "--timeout only applies to --wait; add --wait, or leave out --timeout";
        assertThat(fails(2, "service", "create", "--name", "b", "--image", "i", "--timeout", "5s")).isEqualTo(message);
        assertThat(fails(2, "service", "update", "a", "--force", "--timeout", "5s")).isEqualTo(message);
        assertThat(fails(2, "service", "scale", "a=2", "--timeout", "5s")).isEqualTo(message);
        assertThat(cli.control.changes).isEmpty();
    }

    @Test
    void aMillionReplicasHaveToBeMeant() {
        cli.control.services.add(Samples.service("id", "a", 1));
        assertThat(fails(1, "service", "scale", "a=1000000")).startsWith("service a would get 1000000 replicas;");
        assertThat(fails(1, "service", "scale", "a=18446744073709551615")).contains("18446744073709551615");
        assertThat(cli.control.changes).isEmpty();
        assertThat(cli.run("service", "scale", "a=1000000", "--force").out()).isEqualTo("a scaled to 1000000\n");
        assertThat(cli.run("service", "scale", "a=100000").code()).isZero();
    }

    @Test
    void anUnknownCommandIsNotExplained() {
        assertThat(fails(2, "foo", "--help")).isEqualTo("'osmia' has no command 'foo' (see 'osmia --help')");
        assertThat(fails(2, "help", "service", "foo"))
                .isEqualTo("'osmia service' has no command 'foo' (see 'osmia service --help')");
        assertThat(fails(2, "--tls", "node", "foo", "-h")).contains("'osmia node' has no command 'foo'");
        assertThat(cli.run("service", "inspect", "foo", "--help").code()).isZero();
    }

    @Test
    void placesThatContradictEachOtherAreRefused() {
        assertThat(fails(2, "node", "ls", "--host", "h:1"))
                .startsWith("--host needs --certificates DIR");
        assertThat(fails(2, "node", "ls", "--certificates", "/c")).contains("name the manager with --host HOST:PORT");
        assertThat(fails(2, "node", "ls", "--host", "h:1", "--certificates", "/c", "-s", "/s"))
                .isEqualTo("give either --host, for a remote manager, or --socket, for a node on this machine");
        assertThat(fails(3, "node", "ls", "--host", "127.0.0.1:1", "--certificates", "/none"))
                .startsWith("there is no file /none/swarm-node.crt;");
    }

    @Test
    void aValueThatLooksLikeAnUnsupportedFlagIsOnlyAValue() {
        cli.run("service", "create", "--name", "a", "--image", "i", "--args", "--npipe");
        assertThat(cli.control.changes).hasSize(1);
    }
}
