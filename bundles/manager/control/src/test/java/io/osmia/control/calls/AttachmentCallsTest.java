package io.osmia.control.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import io.osmia.control.RefusedException;
import io.osmia.control.internal.TestCluster;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.AttachNetworkRequest;
import io.osmia.wire.swarmkit.DetachNetworkRequest;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class AttachmentCallsTest {

    private final TestCluster cluster = new TestCluster();
    private final AttachmentCalls calls = cluster.attachments();

    @BeforeEach
    void fill() {
        network("open", true);
        network("closed", false);
        node("n1", "true");
        node("n2", "true");
        node("stock", "");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void network(String name, boolean attachable) {
        Network.Builder network = Network.newBuilder().setId(name + "id");
        network.getSpecBuilder().setAttachable(attachable).getAnnotationsBuilder().setName(name);
        cluster.put(Table.NETWORKS, network.build());
    }

    private void node(String id, String networks) {
        Node.Builder node = Node.newBuilder().setId(id);
        if (!networks.isEmpty()) {
            node.getDescriptionBuilder().getEngineBuilder()
                    .putLabels("osmia.executor.attachment.images", "")
                    .putLabels("osmia.executor.attachment.kinds", "attachment")
                    .putLabels("osmia.executor.attachment.networks", networks);
        }
        cluster.put(Table.NODES, node.build());
    }

    private String attach(String node, String network, String container, String... addresses) {
        NetworkAttachmentConfig.Builder config = NetworkAttachmentConfig.newBuilder().setTarget(network);
        for (String address : addresses) {
            config.addAddresses(address);
        }
        return calls.attach(node, AttachNetworkRequest.newBuilder().setConfig(config).setContainerId(container).build())
                .getAttachmentId();
    }

    private void detach(String node, String id) {
        calls.detach(node, DetachNetworkRequest.newBuilder().setAttachmentId(id).build());
    }

    private static String refusal(ThrowingCallable call) {
        RefusedException refused = catchThrowableOfType(RefusedException.class, call);
        assertThat(refused).as("the call was accepted").isNotNull();
        return refused.refusal().code() + ": " + refused.refusal().text();
    }

    @Test
    @DisplayName("rule 1.9.5")
    void anAttachmentIsATaskOfTheNodeThatAsks() {
        Task task = cluster.get(Table.TASKS, attach("n1", "open", "client", "10.0.0.9"));
        assertThat(task.getNodeId()).isEqualTo("n1");
        assertThat(task.getServiceId()).isEmpty();
        assertThat(task.getSpec().getAttachment().getContainerId()).isEqualTo("client");
        assertThat(task.getSpec().getNetworksList()).containsExactly(
                NetworkAttachmentConfig.newBuilder().setTarget("openid").addAddresses("10.0.0.9").build());
        assertThat(task.getStatus().getState()).isEqualTo(TaskState.NEW);
        assertThat(task.getDesiredState()).isEqualTo(TaskState.RUNNING);
    }

    @Test
    void whoeverAsksAgainGetsTheSameAttachment() {
        String id = attach("n1", "open", "client");
        assertThat(attach("n1", "openid", "client")).isEqualTo(id);
        assertThat(attach("n2", "open", "client")).isNotEqualTo(id);
        assertThat(attach("n1", "open", "other")).isNotEqualTo(id);
        detach("n1", id);
        assertThat(attach("n1", "open", "client")).isNotEqualTo(id);
    }

    @Test
    @DisplayName("rule 1.9.5")
    void whatCannotBeAttachedIsRefused() {
        assertThat(refusal(() -> attach("n1", "none", "client"))).isEqualTo("NOT_FOUND: network none not found");
        assertThat(refusal(() -> attach("n1", "closed", "client")))
                .isEqualTo("PERMISSION_DENIED: network closed not manually attachable");
        assertThat(refusal(() -> attach("n1", "open", "a/../b"))).isEqualTo("INVALID_ARGUMENT: invalid argument");
        assertThat(refusal(() -> attach("n1", "open", "client", "nine")))
                .isEqualTo("INVALID_ARGUMENT: 'nine' is not an IPv4 address");
        assertThat(refusal(() -> attach("stock", "open", "client")))
                .startsWith("FAILED_PRECONDITION: node stock cannot connect containers");
        assertThat(refusal(() -> attach("operator", "open", "client")))
                .startsWith("PERMISSION_DENIED: only a node can");
    }

    @Test
    @DisplayName("rule 1.9.6")
    void onlyItsNodeEndsAnAttachmentWhichKeepsTheAddressUntilThen() {
        String id = attach("n1", "open", "client");
        assertThat(refusal(() -> detach("n2", id)))
                .isEqualTo("PERMISSION_DENIED: attachment " + id + " doesn't belong to this node");
        assertThat(refusal(() -> detach("n1", "none"))).isEqualTo("NOT_FOUND: attachment none not found");
        detach("n1", id);
        assertThat(cluster.get(Table.TASKS, id).getDesiredState()).isEqualTo(TaskState.REMOVE);
    }
}
