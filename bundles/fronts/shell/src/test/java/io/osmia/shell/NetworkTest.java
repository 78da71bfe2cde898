package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.Status;
import io.osmia.wire.osmia.ManagerStatus;
import io.osmia.wire.swarmkit.AttachNetworkRequest;
import io.osmia.wire.swarmkit.CreateNetworkRequest;
import io.osmia.wire.swarmkit.DetachNetworkRequest;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.RemoveNetworkRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The commands about networks. */
class NetworkTest {

    private final Network back = Samples.network("net1backid", "back", "10.0.1.0/24");
    private Cli cli;

    @BeforeEach
    void fillNode() throws IOException {
        cli = new Cli();
        cli.control.networks.add(Samples.network("net2ingressid", "ingress", "10.1.0.0/16"));
        cli.control.networks.add(back);
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    @Test
    void createWaitsTwoSecondsForTheSubnet() {
        cli.control.networks.add(Network.newBuilder().setId("created").build());

        cli.prints("created\n", "network", "create", "front");

        assertThat(cli.now().getEpochSecond()).isEqualTo(Cli.NOW + 2);
    }

    @Test
    void aNameIsEnoughForANetwork() {
        cli.prints("created\n", "network", "create", "back");
        NetworkSpec.Builder expected = NetworkSpec.newBuilder();
        expected.getAnnotationsBuilder().setName("back");
        expected.getDriverConfigBuilder().setName("overlay");
        assertThat(cli.control.onlyChange(CreateNetworkRequest.class).getSpec()).isEqualTo(expected.build());
    }

    @Test
    void everyFlagArrives() {
        cli.prints("created\n", "network", "create", "--driver", "overlay", "--subnet", "10.9.0.0/24", "--gateway",
                "10.9.0.9",
                "--ip-range", "10.9.0.128/25", "--internal", "--attachable", "--ingress", "--opt", "a=b", "-o",
                "encrypted",
                "--label", "l=1", "back");
        NetworkSpec.Builder expected = NetworkSpec.newBuilder().setInternal(true).setAttachable(true).setIngress(true);
        expected.getAnnotationsBuilder().setName("back").putLabels("l", "1");
        expected.getDriverConfigBuilder().setName("overlay").putOptions("a", "b").putOptions("encrypted", "");
        expected.getIpamBuilder()
                .addConfigsBuilder()
                .setSubnet("10.9.0.0/24")
                .setGateway("10.9.0.9")
                .setRange("10.9.0.128/25");
        assertThat(cli.control.onlyChange(CreateNetworkRequest.class).getSpec()).isEqualTo(expected.build());
    }

    @Test
    void partsOfASubnetNeedOne() {
        assertThat(cli.refusal(2, "network", "create", "back", "--gateway", "10.9.0.1"))
                .isEqualTo("--gateway and --ip-range are parts of a subnet; give --subnet as well");
        assertThat(cli.refusal(2, "network", "create", "back", "--label", "x")).startsWith("malformed label 'x'");
        assertThat(cli.refusal(2, "network", "create")).startsWith("Missing required parameter: 'NAME'");
        assertThat(cli.control.changes).isEmpty();
    }

    @Test
    void lsShowsSubnets() {
        cli.prints(
                """
                ID             Name     Driver   Subnet
                --             ----     ------   ------
                net1backid     back     overlay  10.0.1.0/24
                net2ingressid  ingress  overlay  10.1.0.0/16
                """,
                "network", "ls");
        cli.prints("net1backid\nnet2ingressid\n", "network", "ls", "-q");
    }

    private void fillNetwork() {
        Service.Builder db = Samples.service("svc1dbid", "db", 2).toBuilder();
        db.getSpecBuilder().getTaskBuilder().addNetworksBuilder().setTarget(back.getId()).addAliases("postgres");
        db.getEndpointBuilder().addVirtualIpsBuilder().setNetworkId(back.getId()).setAddr("10.0.1.2/24");
        cli.control.services.add(db.build());
        cli.control.services.add(Samples.service("svc2webid", "web", 1));
        cli.control.nodes.add(Samples.node("node1id", "one", NodeStatus.State.READY));
        Task first = inBack(Samples.task("task1id", db.build(), 1, TaskState.RUNNING), "10.0.1.3/24");
        cli.control.tasks.add(first);
        cli.control.tasks.add(Samples.failing(
                Samples.task("task2id", db.build(), 2, TaskState.NEW).toBuilder().clearNodeId().build(),
                "network back has no address left"));
        cli.control.tasks.add(Samples.history(first.toBuilder().setId("task0id").build(), TaskState.FAILED).toBuilder()
                .setStatus(first.getStatus().toBuilder().setState(TaskState.FAILED))
                .build());
        cli.control.tasks.add(Samples.task("task3id", cli.control.services.get(1), 1, TaskState.RUNNING));
    }

    private Task inBack(Task task, String address) {
        Task.Builder inside = task.toBuilder();
        inside.addNetworksBuilder().setNetwork(back).addAddresses(address);
        return inside.build();
    }

    @Test
    void inspectShowsWhoIsInTheNetwork() {
        fillNetwork();
        cli.prints(
                """
                ID      : net1backid
                Name    : back
                Created : 1 minute ago
                Driver  : overlay
                Subnet  : 10.0.1.0/24
                Gateway : 10.0.1.1

                Service  Virtual Address  Aliases
                -------  ---------------  -------
                db       10.0.1.2         postgres

                Task  Address   Last State              Node  Error
                ----  -------   ----------              ----  -----
                db.1  10.0.1.3  RUNNING 30 seconds ago  one
                db.2            NEW 30 seconds ago            network back has no address left
                """,
                "network", "inspect", "back");
    }

    @Test
    void inspectTakesSeveralNames() {
        assertThat(cli.run("network", "inspect", "back", "net2").out())
                .containsSubsequence("Name    : back", "\n\n", "Name    : ingress");
        assertThat(cli.run("network", "inspect", "--format", "json", "back").out()).startsWith("{");
        assertThat(cli.run("network", "inspect", "--format", "json", "back", "net2").out()).startsWith("[");
        assertThat(cli.refusal(1, "network", "inspect", "back", "none"))
                .isEqualTo("network none not found; 'osmia network ls' lists them");
    }

    @Test
    void rmTakesSeveralNames() {
        Cli.Result result = cli.run("network", "rm", "none", "back");
        assertThat(result.out()).isEqualTo("back\n");
        assertThat(result.err()).startsWith("osmia: network none not found");
        assertThat(cli.control.onlyChange(RemoveNetworkRequest.class).getNetworkId()).isEqualTo("net1backid");
        cli.control.refusal = Status.FAILED_PRECONDITION.withDescription("network x is in use by service y");
        assertThat(cli.refusal(1, "network", "remove", "back")).isEqualTo("network x is in use by service y");
    }

    private Task client(TaskState state, String error) {
        Task.Builder task = Task.newBuilder().setId("attached").setNodeId("node1id").setDesiredState(TaskState.RUNNING);
        task.getSpecBuilder().getAttachmentBuilder().setContainerId("client");
        task.getSpecBuilder().addNetworksBuilder().setTarget(back.getId());
        task.getStatusBuilder().setState(state).setErr(error);
        return inBack(task.build(), "10.0.1.9/24");
    }

    @Test
    void aContainerIsConnectedOrTheReasonTold() {
        cli.control.tasks.add(client(TaskState.RUNNING, ""));
        cli.prints("10.0.1.9\n", "network", "connect", "back", "client", "--ip", "10.0.1.9");
        AttachNetworkRequest.Builder expected = AttachNetworkRequest.newBuilder().setContainerId("client");
        expected.getConfigBuilder().setTarget(back.getId()).addAddresses("10.0.1.9");
        assertThat(cli.manager.attachments).containsExactly(expected.build());
        cli.control.tasks.set(0, client(TaskState.REJECTED, "no container client runs on this node"));
        assertThat(cli.refusal(1, "network", "connect", "back", "client"))
                .isEqualTo("container client was not connected: no container client runs on this node");
        assertThat(cli.manager.attachments).last()
                .isEqualTo(DetachNetworkRequest.newBuilder().setAttachmentId("attached").build());
    }

    @Test
    void aContainerIsDisconnectedByItsName() {
        ManagerStatus.Builder self = ManagerStatus.newBuilder();
        self.getMemberBuilder().setNodeId("node1id");
        cli.manager.self = "node1id";
        cli.manager.statuses.add(self.build());
        cli.control.tasks.add(client(TaskState.RUNNING, ""));
        assertThat(cli.refusal(1, "network", "disconnect", "back", "other"))
                .startsWith("container other of this machine is not in network back");
        assertThat(cli.refusal(4, "network", "disconnect", "back", "client"))
                .startsWith("container client is still in network back");
        cli.meanwhile = cli.control.tasks::clear;
        cli.prints("", "network", "disconnect", "back", "client");
        assertThat(cli.manager.attachments).hasSize(2)
                .containsOnly(DetachNetworkRequest.newBuilder().setAttachmentId("attached").build());
    }

    @Test
    void whatOthersWroteIsShownAndNotObeyed() {
        fillNetwork();
        Network.Builder evil = back.toBuilder();
        evil.getSpecBuilder().getAnnotationsBuilder().putLabels("a\u001b[2J", "b\nID : forged");
        cli.control.networks.set(1, evil.build());
        Service.Builder db = cli.control.services.getFirst().toBuilder();
        db.getSpecBuilder().getTaskBuilder().getNetworksBuilder(0).addAliases("x\u001b[2J");
        cli.control.services.set(0, db.build());
        assertThat(cli.run("network", "inspect", "back").out())
                .contains("a\\x1b[2J", "b\\nID : forged", "x\\x1b[2J")
                .doesNotContain("\u001b");
        assertThat(cli.run("service", "inspect", "db").out()).contains("x\\x1b[2J").doesNotContain("\u001b");
    }
}
