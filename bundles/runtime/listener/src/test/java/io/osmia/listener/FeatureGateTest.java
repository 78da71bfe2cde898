package io.osmia.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.osmia.listener.services.ListenerKind;
import io.osmia.model.FeatureLevel;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.Table;
import io.osmia.store.machine.LocalStore;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.VolumeKeys;
import io.osmia.wire.osmia.LoginRequest;
import io.osmia.wire.osmia.RegistriesGrpc;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.CreateServiceResponse;
import io.osmia.wire.swarmkit.CreateVolumeRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.PortConfig.PublishMode;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateClusterRequest;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import io.osmia.wire.swarmkit.UpdateServiceResponse;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rule 8.9.2. The leader has no store here, so it checks no features, like a leader of feature level 1. */
class FeatureGateTest extends TwoManagers {

    private static final Consumer<ServiceSpec.Builder> HOST =
            spec -> spec.getTaskBuilder().addNetworksBuilder().setTarget("host");
    private static final Consumer<ServiceSpec.Builder> OVERLAY =
            spec -> spec.getTaskBuilder().addNetworksBuilder().setTarget("id");
    private static final Consumer<ServiceSpec.Builder> INGRESS =
            spec -> spec.getEndpointBuilder().addPortsBuilder().setPublishMode(PublishMode.INGRESS);
    private static final Consumer<ServiceSpec.Builder> PORT =
            spec -> spec.getEndpointBuilder().addPortsBuilder().setPublishMode(PublishMode.HOST);
    private static final Consumer<ServiceSpec.Builder> SERVER =
            spec -> spec.getTaskBuilder().getContainerBuilder().getDnsConfigBuilder().addNameservers("10.0.0.53");
    private static final Consumer<ServiceSpec.Builder> LISTING =
            spec -> spec.getAnnotationsBuilder().putLabels(ServiceSettings.LIST_STARTING.key(), "true");

    private static final List<Consumer<ServiceSpec.Builder>> NEW = List.of(
            HOST, LISTING, OVERLAY.andThen(SERVER), OVERLAY.andThen(PORT), INGRESS.andThen(SERVER),
            INGRESS.andThen(PORT));

    private final LocalStore store = new LocalStore(() -> Instant.EPOCH);
    private Channel socket;

    @BeforeEach
    void aClusterInTheMiddleOfItsUpgrade() {
        store.update(1, tx -> {
            tx.create(Table.CLUSTERS, Cluster.newBuilder().setId(ListenerFixture.CLUSTER).build());
            tx.create(Table.NODES, released("m1", NodeRole.MANAGER, NodeRole.MANAGER));
            tx.create(Table.NODES, released("m2", NodeRole.WORKER, NodeRole.MANAGER));
            tx.create(Table.NODES, released("m3", NodeRole.MANAGER, NodeRole.WORKER));
            return tx.create(Table.NODES, released("w", NodeRole.WORKER, NodeRole.WORKER));
        });
        follower.services.addStore(store);
        leader.services.removeService(leader.services.offers(ListenerKind.LOCAL).getFirst().service());
        leader.offer(new ServiceWrites());
        socket = follower.plain("localhost");
    }

    @AfterEach
    void closeStore() {
        store.close();
    }

    private static Node released(String id, NodeRole role, NodeRole desired) {
        Node.Builder node = Node.newBuilder().setId(id).setRole(role);
        node.getSpecBuilder().setDesiredRole(desired);
        node.getDescriptionBuilder().setHostname("host-" + id).getEngineBuilder().setEngineVersion("0.1.0");
        return node.build();
    }

    private void upgrade(String id) {
        store.update(1, tx -> {
            Node.Builder node = tx.get(Table.NODES, id).toBuilder();
            node.getDescriptionBuilder().getEngineBuilder().putLabels(FeatureLevel.LABEL, "2");
            return tx.update(Table.NODES, node.build());
        });
    }

    private static ServiceSpec spec(Consumer<ServiceSpec.Builder> change) {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        change.accept(spec);
        return spec.build();
    }

    private void create(Consumer<ServiceSpec.Builder> change) {
        control(socket).createService(CreateServiceRequest.newBuilder().setSpec(spec(change)).build());
    }

    private static void isGated(ThrowingCallable call) {
        assertThatThrownBy(call).hasMessageContaining("needs feature level 2 on all managers");
    }

    @Test
    void featuresOfServicesWaitForAllManagersButNotForWorkers() {
        refuses(() -> create(HOST), "FAILED_PRECONDITION: the network host or bridge needs feature level 2 on all"
                + " managers; first upgrade or demote host-m1 (m1), host-m2 (m2), host-m3 (m3)");
        upgrade("m1");
        upgrade("m2");
        NEW.forEach(feature -> isGated(() -> create(feature)));
        assertThat(calls).hasValue(0);
        create(SERVER.andThen(PORT));
        create(OVERLAY.andThen(INGRESS));

        upgrade("m3");
        NEW.forEach(this::create);
        assertThat(calls).hasValue(2 + NEW.size());
    }

    @Test
    void aManagerThatAnswersItselfChecksToo() {
        follower.offer(new ServiceWrites());
        isGated(() -> create(HOST));
        assertThat(calls).hasValue(0);
    }

    @Test
    void existingStorageWaitsToo() {
        CreateVolumeRequest.Builder request = CreateVolumeRequest.newBuilder();
        request.getSpecBuilder().getAnnotationsBuilder().putLabels(VolumeKeys.ADOPT, "disk");
        isGated(() -> control(socket).createVolume(request.build()));
    }

    @Test
    void loginsAndAddressPoolsWaitToo() {
        isGated(() -> RegistriesGrpc.newBlockingStub(socket).withDeadlineAfter(10, TimeUnit.SECONDS)
                .login(LoginRequest.getDefaultInstance()));
        for (String label : List.of(NetworkLabels.POOL, NetworkLabels.POOL_MASK_LENGTH)) {
            UpdateClusterRequest.Builder request =
                    UpdateClusterRequest.newBuilder().setClusterId(ListenerFixture.CLUSTER);
            request.getSpecBuilder().getAnnotationsBuilder().putLabels(label, "any");
            isGated(() -> control(socket).updateCluster(request.build()));
        }
    }

    @Test
    void aServiceKeepsWhatItUsesButGetsNothingMoreByUpdateOrRollback() {
        store.update(1, tx -> tx.create(Table.SERVICES,
                Service.newBuilder().setId("s").setSpec(spec(LISTING)).setPreviousSpec(spec(HOST)).build()));
        UpdateServiceRequest same = UpdateServiceRequest.newBuilder().setServiceId("s").setSpec(spec(LISTING)).build();
        control(socket).updateService(same);
        isGated(() -> control(socket).updateService(same.toBuilder().setSpec(spec(LISTING.andThen(HOST))).build()));
        isGated(() -> control(socket)
                .updateService(same.toBuilder().setRollback(UpdateServiceRequest.Rollback.PREVIOUS).build()));
        assertThat(calls).hasValue(1);
    }

    @Test
    void aMistypedLabelPassesAndIsNamedInATrailerThroughAFollower() {
        AtomicReference<Metadata> trailers = new AtomicReference<>();
        socket = ClientInterceptors.intercept(socket,
                MetadataUtils.newCaptureMetadataInterceptor(new AtomicReference<>(), trailers));

        create(spec -> spec.getAnnotationsBuilder().putLabels("osmia.update.cänary", "1"));

        assertThat(trailers.get().getAll(Metadata.Key.of("osmia-warning", Metadata.ASCII_STRING_MARSHALLER)))
                .containsExactly("unknown label osmia.update.c?nary; did you mean 'osmia.update.canary'?");
    }

    /** Accepts every service. */
    private final class ServiceWrites extends ControlGrpc.ControlImplBase {

        @Override
        public void createService(CreateServiceRequest request, StreamObserver<CreateServiceResponse> answer) {
            calls.incrementAndGet();
            answer.onNext(CreateServiceResponse.newBuilder().setService(Service.newBuilder().setSpec(request.getSpec()))
                    .build());
            answer.onCompleted();
        }

        @Override
        public void updateService(UpdateServiceRequest request, StreamObserver<UpdateServiceResponse> answer) {
            calls.incrementAndGet();
            answer.onNext(UpdateServiceResponse.getDefaultInstance());
            answer.onCompleted();
        }
    }
}
