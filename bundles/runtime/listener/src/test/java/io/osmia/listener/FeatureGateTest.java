package io.osmia.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.osmia.listener.services.ListenerKind;
import io.osmia.settings.BackupSettings;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.node.OptionalBundle;
import io.osmia.store.Feature;
import io.osmia.store.Table;
import io.osmia.store.machine.LocalStore;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.CreateServiceResponse;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateClusterRequest;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import io.osmia.wire.swarmkit.UpdateServiceResponse;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rule 8.10.3. The leader has no store here, so only the follower checks. */
class FeatureGateTest extends TwoManagers {

    private static final Consumer<ServiceSpec.Builder> SCALING = spec -> ServiceSettings.AUTOSCALE.set(spec, "max=3");
    private static final Consumer<ServiceSpec.Builder> BACKUP = spec -> ServiceSettings.BACKUP.set(spec, "@daily");

    private final LocalStore store = new LocalStore(() -> Instant.EPOCH);
    private Channel socket;

    @BeforeEach
    void aClusterWithoutOptionalBundles() {
        store.update(1, tx -> {
            tx.create(Table.CLUSTERS, Cluster.newBuilder().setId(ListenerFixture.CLUSTER).build());
            tx.create(Table.NODES, reduced("m1", NodeRole.MANAGER, NodeRole.MANAGER));
            tx.create(Table.NODES, reduced("m2", NodeRole.WORKER, NodeRole.MANAGER));
            tx.create(Table.NODES, reduced("m3", NodeRole.MANAGER, NodeRole.WORKER));
            return tx.create(Table.NODES, reduced("w", NodeRole.WORKER, NodeRole.WORKER));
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

    private static Node reduced(String id, NodeRole role, NodeRole desired) {
        Node.Builder node = Node.newBuilder().setId(id).setRole(role);
        node.getSpecBuilder().setDesiredRole(desired);
        node.getDescriptionBuilder().setHostname("host-" + id).getEngineBuilder().putLabels(OptionalBundle.LABEL,
                "autoscaler,backups");
        return node.build();
    }

    private void addBundles(String id) {
        store.update(1, tx -> {
            Node.Builder node = tx.get(Table.NODES, id).toBuilder();
            node.getDescriptionBuilder().getEngineBuilder().clearLabels();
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
        assertThatThrownBy(call).hasMessageContaining("needs the bundle");
    }

    @Test
    void featuresOfServicesWaitForAllManagersButNotForWorkers() {
        refuses(() -> create(SCALING),
                "FAILED_PRECONDITION: autoscaling needs the bundle autoscaler, which is missing on"
                        + " host-m1, host-m2, host-m3; remove it from --without there, or add osmia-autoscaler.jar");
        addBundles("m1");
        addBundles("m2");
        isGated(() -> create(SCALING));
        isGated(() -> create(BACKUP));
        assertThat(calls).hasValue(0);

        create(_ -> {});
        addBundles("m3");
        create(SCALING.andThen(BACKUP));
        assertThat(calls).hasValue(2);
    }

    @Test
    void aManagerThatAnswersItselfChecksToo() {
        follower.offer(new ServiceWrites());
        isGated(() -> create(SCALING));
        assertThat(calls).hasValue(0);
    }

    @Test
    void settingsOfBackupsWaitTooUnlessTheyTurnThemOff() {
        UpdateClusterRequest.Builder request = UpdateClusterRequest.newBuilder().setClusterId(ListenerFixture.CLUSTER);
        request.getSpecBuilder().getAnnotationsBuilder().putLabels(BackupSettings.SCHEDULE, "@daily");
        isGated(() -> control(socket).updateCluster(request.build()));

        request.getSpecBuilder().getAnnotationsBuilder().putLabels(BackupSettings.SCHEDULE, "off");
        assertThat(Feature.of(request.getSpec())).isEmpty();
    }

    @Test
    void aServiceKeepsWhatItUsesButGetsNothingMoreByUpdateOrRollback() {
        store.update(1, tx -> tx.create(Table.SERVICES,
                Service.newBuilder().setId("s").setSpec(spec(SCALING)).setPreviousSpec(spec(BACKUP)).build()));
        UpdateServiceRequest same = UpdateServiceRequest.newBuilder().setServiceId("s").setSpec(spec(SCALING)).build();
        control(socket).updateService(same);
        isGated(() -> control(socket).updateService(same.toBuilder().setSpec(spec(SCALING.andThen(BACKUP))).build()));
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
