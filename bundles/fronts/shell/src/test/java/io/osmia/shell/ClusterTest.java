package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.osmia.wire.osmia.ManagerStatus;
import io.osmia.wire.osmia.TransferLeadershipRequest;
import io.osmia.wire.swarmkit.CAConfig;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.ExternalCA;
import io.osmia.wire.swarmkit.KeyRotation;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.RaftMemberStatus;
import io.osmia.wire.swarmkit.UpdateClusterRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Joining, keys, settings and the managers of the cluster: rule 10.4.3. */
class ClusterTest {

    private static final String KEY = "SWMKEY-1-AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8";

    private Cli cli;

    @BeforeEach
    void fillNode() throws IOException {
        cli = new Cli();
        cli.control.clusters.add(Samples.cluster());
        cli.control.nodes.add(manager(Samples.node("node2id", "two", NodeStatus.State.READY), "10.0.0.2:4242"));
        cli.control.nodes.add(Samples.leader(Samples.node("node1id", "one", NodeStatus.State.READY)));
        cli.control.nodes.add(Samples.node("node3id", "three", NodeStatus.State.READY));
        cli.manager.self = "node1id";
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    private static Node manager(Node node, String address) {
        Node.Builder manager = Samples.leader(node).toBuilder();
        manager.getManagerStatusBuilder().setLeader(false).setAddr(address);
        return manager.build();
    }

    private void fails(int code, String message, String... words) {
        Cli.Result result = cli.run(words);
        assertThat(result.err()).startsWith("osmia: " + message);
        assertThat(result.code()).isEqualTo(code);
    }

    private UpdateClusterRequest change() {
        return cli.control.onlyChange(UpdateClusterRequest.class);
    }

    private static ByteString keyBytes() {
        byte[] key = new byte[32];
        for (int i = 0; i < key.length; i++) {
            key[i] = (byte) i;
        }
        return ByteString.copyFrom(key);
    }

    @Test
    void theWholeCommandToJoinIsPrintedWithTheLeadersAddress() {
        cli.prints(
                """
                No other machine can join: the manager has a loopback address, as with \
                quickstart. For several machines, start it with 'osmia node' and an address of \
                its network. To add a worker on this machine, give this command a state \
                directory and a port of its own:

                    osmia node --join-addr 127.0.0.1:4242 --join-token SWMTKN-1-w
                """,
                "cluster", "join-token", "worker");
        cli.prints("SWMTKN-1-m\n", "cluster", "join-token", "manager", "--quiet");
        assertThat(cli.control.changes).isEmpty();
        assertThat(cli.reads).contains("linearizable");
    }

    @Test
    void atATerminalTheCommandToJoinFitsAndCanBePasted() {
        cli.control.clusters.replaceAll(cluster -> {
            Cluster.Builder changed = cluster.toBuilder();
            changed.getRootCaBuilder().getJoinTokensBuilder().setWorker(
                    "SWMTKN-1-4nb7oofka9ml8nasnokxxc1unhmtpr1wxsuwhpd9km3vt5as31-000avh9he7dy896m08s18udxr");
            return changed.build();
        });
        cli.atTerminal = true;
        cli.prints(
                """
                No other machine can join: the manager has a loopback address, as with
                quickstart. For several machines, start it with 'osmia node' and an address of
                its network. To add a worker on this machine, give this command a state
                directory and a port of its own:

                    osmia node --join-addr 127.0.0.1:4242 --join-token '
                        SWMTKN-1-4nb7oofka9ml8nasnokxxc1unhmtpr1wxsuwhpd9km3vt5as31-
                        000avh9he7dy896m08s18udxr'
                """,
                "cluster", "join-token", "worker");
        assertThat(cli.run("cluster", "inspect").out())
                .contains("Worker                      : see 'osmia cluster join-token worker'\n")
                .contains("Manager                     : SWMTKN-1-m\n");
    }

    @Test
    void withoutAReachableManagerThereIsNothingToJoin() {
        cli.control.nodes.replaceAll(node -> {
            Node.Builder gone = node.toBuilder();
            if (gone.hasManagerStatus()) {
                gone.getManagerStatusBuilder().setReachability(RaftMemberStatus.Reachability.UNREACHABLE);
            }
            return gone.build();
        });
        fails(1, "no manager is reachable", "cluster", "join-token", "worker");
        cli.prints("SWMTKN-1-w\n", "cluster", "join-token", "worker", "-q");
    }

    @Test
    void aTokenIsRotatedAloneAndAgainWhenSomebodyElseWroteMeanwhile() {
        cli.control.late.set(2);
        cli.prints("SWMTKN-1-m\n", "cluster", "join-token", "manager", "--rotate", "-q");
        assertThat(cli.control.changes).hasSize(3).allSatisfy(request -> assertThat((UpdateClusterRequest) request)
                .isEqualTo(UpdateClusterRequest.newBuilder()
                        .setClusterId("cluster1id")
                        .setClusterVersion(Samples.cluster().getMeta().getVersion())
                        .setSpec(Samples.cluster().getSpec())
                        .setRotation(KeyRotation.newBuilder().setManagerJoinToken(true))
                        .build()));
        cli.control.changes.clear();
        cli.control.late.set(9);
        fails(1, "update out of sequence: the object was changed in the meantime; try again",
                "cluster", "join-token", "worker", "--rotate");
    }

    @Test
    void onlyTwoRolesHaveTokens() {
        fails(2, "Invalid value for worker|manager: ", "cluster", "join-token", "boss");
    }

    @Test
    void settingsAreChangedByTheNamesOfBothWorlds() {
        cli.prints("cluster1id\n", "cluster", "update", "--task-history", "7", "--heartbeat-period=10s",
                "--cert-expiry", "24h", "--snapshot-interval", "500");
        var spec = change().getSpec();
        assertThat(spec.getOrchestration().getTaskHistoryRetentionLimit()).isEqualTo(7);
        assertThat(spec.getDispatcher().getHeartbeatPeriod().getSeconds()).isEqualTo(10);
        assertThat(spec.getCaConfig().getNodeCertExpiry().getSeconds()).isEqualTo(86_400);
        assertThat(spec.getRaft().getSnapshotInterval()).isEqualTo(500);
        cli.control.changes.clear();
        cli.prints("cluster1id\n", "cluster", "update", "default", "--taskhistory", "7", "--heartbeatperiod=10s",
                "--certexpiry", "24h");
        assertThat(change().getSpec()).isEqualTo(spec.toBuilder().clearRaft().build());
        fails(1, "no changes detected", "cluster", "update", "--task-history", "5");
        fails(2, "invalid duration", "cluster", "update", "--cert-expiry", "soon");
    }

    @Test
    void theLogDriverOfAllTasksIsChanged() {
        cli.prints("cluster1id\n", "cluster", "update", "--log-driver", "journald");
        assertThat(change().getSpec().getTaskDefaults().getLogDriver().getName()).isEqualTo("journald");
        fails(1, "no changes detected", "cluster", "update", "--log-driver", "");
    }

    @Test
    void labelsAreChanged() {
        cli.prints("cluster1id\n", "cluster", "update", "--label-add", "osmia.plugins.signed=true");
        assertThat(change().getSpec().getAnnotations().getLabelsMap()).containsEntry("osmia.plugins.signed", "true");
        fails(1, "there is no label x to remove", "cluster", "update", "--label-rm", "x");
    }

    @Test
    void lockingPrintsTheKey() {
        cli.manager.unlockKey = keyBytes();
        Cli.Result result = cli.run("cluster", "update", "--autolock=true");
        assertThat(result.out()).startsWith("cluster1id\nTo unlock a manager").contains("\n    " + KEY + "\n");
        assertThat(change().getSpec().getEncryptionConfig().getAutoLockManagers()).isTrue();
        cli.control.changes.clear();
        cli.control.clusters.set(0, locked());
        cli.prints("cluster1id\n", "cluster", "update", "--autolock=false");
        assertThat(change().getSpec().getEncryptionConfig().getAutoLockManagers()).isFalse();
    }

    private static Cluster locked() {
        Cluster.Builder locked = Samples.cluster().toBuilder();
        locked.getSpecBuilder().getEncryptionConfigBuilder().setAutoLockManagers(true);
        return locked.build();
    }

    @Test
    void theUnlockKeyIsShownAndRotated() {
        fails(1, "autolock is off", "cluster", "unlock-key");
        fails(1, "autolock is off", "cluster", "unlock-key", "--rotate");
        assertThat(cli.control.changes).isEmpty();
        cli.manager.unlockKey = keyBytes();
        cli.prints(KEY + "\n", "cluster", "unlock-key", "-q");
        cli.prints(KEY + "\n", "cluster", "unlock-key", "-q", "--rotate");
        assertThat(change().getRotation()).isEqualTo(
                KeyRotation.newBuilder().setManagerUnlockKey(true).build());
    }

    @Test
    void theRootIsRotatedToANewOneOrAGivenOne() throws IOException {
        Path cert = Files.writeString(cli.folder().resolve("cert"), "CERT");
        Path key = Files.writeString(cli.folder().resolve("key"), "KEY");
        cli.run("cluster", "update", "--rotate-ca");
        CAConfig.Builder expected = Samples.cluster().getSpec().getCaConfig().toBuilder().setForceRotate(1);
        assertThat(change().getSpec().getCaConfig()).isEqualTo(expected.build());
        cli.control.changes.clear();
        cli.run("cluster", "update", "--rotate-ca", "--ca-cert", cert.toString(), "--ca-key", key.toString());
        assertThat(change().getSpec().getCaConfig()).isEqualTo(expected
                .setSigningCaCert(ByteString.copyFromUtf8("CERT"))
                .setSigningCaKey(ByteString.copyFromUtf8("KEY"))
                .build());
        fails(2, "--ca-cert needs --rotate-ca", "cluster", "update", "--ca-cert", cert.toString());
        fails(2, "--ca-key needs --ca-cert", "cluster", "update", "--rotate-ca", "--ca-key", key.toString());
        fails(2, "there is no file /none",
                "cluster", "update", "--rotate-ca", "--ca-cert", "/none");
    }

    @Test
    void externalAuthoritiesAreWrittenAsInSwarmKit() throws IOException {
        Path cert = Files.writeString(cli.folder().resolve("cert"), "CERT");
        cli.run("cluster", "update", "--external-ca", "protocol=cfssl,url=https://ca:1/sign,label=x,cacert=" + cert);
        assertThat(change().getSpec().getCaConfig().getExternalCasList()).containsExactly(ExternalCA.newBuilder()
                .setUrl("https://ca:1/sign")
                .putOptions("label", "x")
                .setCaCert(ByteString.copyFromUtf8("CERT"))
                .build());
        fails(2, "unrecognized external CA protocol acme", "cluster", "update", "--external-ca=protocol=acme,url=u");
        fails(2, "the external-ca option needs a protocol= parameter", "cluster", "update", "--external-ca=url=u");
        fails(2, "the external-ca option needs a url= parameter", "cluster", "update", "--external-ca=protocol=cfssl");
        fails(2, "invalid field 'x' must be a key=value pair", "cluster", "update", "--external-ca=x");
    }

    @Test
    void eachManagerTellsOfItsOwnState() {
        cli.manager.statuses.add(status("node1id", 40).setDigest("0123456789abcdef0123").build());
        cli.manager.statuses.add(status("node2id", 39).setTrouble("it lags\nbehind").build());
        cli.prints(
                """
                Manager  Address         Role      Term  Applied  Version  Digest    Log Key  Trouble
                -------  -------         ----      ----  -------  -------  ------    -------  -------
                one      127.0.0.1:4242  LEADER    3     40       400      01234567  1
                two      10.0.0.2:4242   FOLLOWER  3     39       390                1        it lags behind
                """,
                "cluster", "status");
        cli.prints("node1id\nnode2id\n", "cluster", "status", "-q");
    }

    @Test
    void withoutTroubleThereIsNoColumnForIt() {
        cli.manager.statuses.add(status("node1id", 40).setDigest("0123456789abcdef0123").build());
        cli.manager.statuses.add(status("node2id", 39).build());
        assertThat(cli.run("cluster", "status").out().lines().toList())
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80))
                .first()
                .asString()
                .endsWith("Log Key");
    }

    @Test
    void aManagerThatIsSilentIsToldOf() {
        cli.manager.statuses.add(status("node1id", 40).build());
        assertThat(cli.run("cluster", "status").out()).contains("it does not answer: connection refused");
    }

    private static ManagerStatus.Builder status(String node, int applied) {
        ManagerStatus.Builder status = ManagerStatus.newBuilder()
                .setTerm(3)
                .setAppliedIndex(applied)
                .setStoreVersion(applied * 10)
                .setLogKeyVersion(1);
        status.getMemberBuilder().setNodeId(node);
        return status;
    }

    @Test
    void leadershipIsShownAndMoved() {
        cli.prints("node1id\n", "cluster", "leader");
        cli.meanwhile = () -> {
            cli.control.nodes.set(0, Samples.leader(cli.control.nodes.get(0)));
            cli.control.nodes.set(1, manager(cli.control.nodes.get(1), "127.0.0.1:4242"));
        };
        cli.prints("node2id\n", "cluster", "leader", "two");
        assertThat(cli.manager.transfers)
                .containsExactly(TransferLeadershipRequest.newBuilder().setNodeId("node2id").build());
        fails(1, "node two is already the leader", "cluster", "leader", "two");
        fails(1, "node three is not a manager; 'osmia node promote three' makes it one", "cluster", "leader", "three");
        Node.Builder three = cli.control.nodes.get(2).toBuilder();
        three.getSpecBuilder().setDesiredRole(NodeRole.MANAGER);
        cli.control.nodes.set(2, three.build());
        fails(1, "node three is still joining the managers", "cluster", "leader", "three");
    }

    @Test
    void aTransferWithoutAnAnswerSucceedsOnlyIfTheLeaderHasChanged() {
        Exception lost = Status.UNAVAILABLE.withDescription("no answer").asException();
        cli.manager.transferAnswer = observer -> observer.onError(lost);
        fails(3, "the connection to the node was lost: no answer", "cluster", "leader", "two");
        cli.manager.transferAnswer = observer -> {
            cli.control.nodes.set(0, Samples.leader(cli.control.nodes.get(0)));
            cli.control.nodes.set(1, manager(cli.control.nodes.get(1), "127.0.0.1:4242"));
            observer.onError(lost);
        };
        cli.prints("node2id\n", "cluster", "leader", "two");
    }

    @Test
    void leadershipThatDoesNotMoveIsToldOf() {
        fails(4, "leadership was handed over 3 times, but node1id leads", "cluster", "leader", "--move");
        fails(2, "give either a node or --move", "cluster", "leader", "--move", "two");
    }

    @Test
    void aBackupIsForTheOwnerAloneAndReplacesNothing() throws IOException {
        Path file = cli.folder().resolve("backup");
        cli.manager.backup.add(ByteString.copyFromUtf8("half "));
        cli.manager.backup.add(ByteString.copyFromUtf8("and half"));
        cli.prints(file + ": 13 bytes\n", "cluster", "backup", "--plain", file.toString());
        assertThat(file).hasContent("half and half");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
        fails(1, file + " already exists", "cluster", "backup", "--plain", file.toString());
        cli.manager.backup.removeLast();
        cli.prints(file + ": 5 bytes\n", "cluster", "backup", "--plain", "--force", file.toString());
        assertThat(cli.folder().resolve(".backup.part")).doesNotExist();
    }

    @Test
    void aBackupGoesToStandardOutputAndReplacesOnlyFiles() {
        cli.manager.backup.add(ByteString.copyFromUtf8("state"));
        cli.prints("state", "cluster", "backup", "--plain", "-");
        fails(1, cli.folder() + " is not a regular file", "cluster", "backup", "--plain", "--force",
                cli.folder().toString());
        fails(2, "--age, --plain and --force only apply when you write a backup to a file, such as ./now", "cluster",
                "backup",
                "--force", "now");
    }

    @Test
    void aBackupNeedsAKeyUnlessItIsMeantToBeInClear() {
        Path file = cli.folder().resolve("backup");
        cli.manager.backup.add(ByteString.copyFromUtf8("state"));
        fails(1, "a backup contains all secrets, and the cluster has no key", "cluster", "backup", file.toString());
        assertThat(file).doesNotExist();
    }

    @Test
    void anEmptyBackupLeavesNothingBehind() {
        Path file = cli.folder().resolve("backup");
        fails(1, "the manager sent an empty backup", "cluster", "backup", "--plain", file.toString());
        assertThat(file).doesNotExist();
        assertThat(cli.folder().resolve(".backup.part")).doesNotExist();
        fails(1, "there is no folder", "cluster", "backup", "--plain", cli.folder().resolve("none/backup").toString());
    }

    @Test
    void whatWorksOnAStateDirectoryIsNotDoneThroughANode() {
        fails(2, "this command works without a node", "--no-resolve", "node", "leave");
    }
}
