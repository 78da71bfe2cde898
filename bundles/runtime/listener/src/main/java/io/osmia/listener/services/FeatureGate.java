package io.osmia.listener.services;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.store.Feature;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.CreateContainerRequest;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import io.osmia.wire.osmia.TrialRequest;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateClusterRequest;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.io.ByteArrayInputStream;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Refuses a request that begins to use a {@link Feature} while a node lacks it (rules 8.9.2 and 8.10.3). Followers check too, before they
 * forward the request, because a leader of the previous release does not know the feature.
 */
public final class FeatureGate {

    private static final Set<String> METHODS =
            Set.of("CreateService", "UpdateService", "UpdateCluster", "CreateContainer", "Run", "SubmitDeployment");

    private FeatureGate() {}

    /** @param typed the same method with its message types; a handler that forwards gets bytes */
    public static <Q, A> ServerMethodDefinition<Q, A> of(
            ServerMethodDefinition<Q, A> method, MethodDescriptor<?, ?> typed, Services services) {
        if (!METHODS.contains(String.valueOf(typed.getBareMethodName()))) {
            return method;
        }
        return method.withServerCallHandler((call, headers) -> new Requests<>(
                method.getServerCallHandler().startCall(call, headers), call, typed, services));
    }

    private static Optional<Status> refusal(Object request, View view) {
        return added(request, view)
                .flatMap(feature -> NewFeatures.OF_THIS_RELEASE.refusal(feature, view)
                        .or(() -> MissingBundles.refusal(feature, view)).stream())
                .findFirst();
    }

    /**
     * The features that the request newly uses. Those that the object uses already are left out, so that it can still
     * be scaled or corrected.
     */
    private static Stream<Feature> added(Object request, View view) {
        return switch (request) {
            case CreateContainerRequest create -> Stream.of(Feature.CONTAINERS);
            case CreateServiceRequest create -> Feature.of(create.getSpec()).stream();
            case SubmitDeploymentRequest deployment -> deployment.getWritesList().stream()
                    .flatMap(write -> without(Feature.of(write.getAfter()), Feature.of(write.getBefore())));
            case TrialRequest trial -> trial.getAllFields().values().stream().flatMap(change -> added(change, view));
            case UpdateServiceRequest update -> {
                Service stored = view.get(Table.SERVICES, update.getServiceId());
                yield stored == null ? Stream.empty()
                        : without(Feature.of(nextSpec(update, stored)), Feature.of(stored.getSpec()));
            }
            case UpdateClusterRequest update -> {
                Cluster stored = view.get(Table.CLUSTERS, update.getClusterId());
                yield stored == null ? Stream.empty()
                        : without(Feature.of(update.getSpec()), Feature.of(stored.getSpec()));
            }
            default -> Stream.empty();
        };
    }

    private static ServiceSpec nextSpec(UpdateServiceRequest update, Service stored) {
        return update.getRollback() == UpdateServiceRequest.Rollback.PREVIOUS
                ? stored.getPreviousSpec()
                : update.getSpec();
    }

    private static Stream<Feature> without(Set<Feature> wanted, Set<Feature> used) {
        return wanted.stream().filter(feature -> !used.contains(feature));
    }

    /** Passes the request on unless it is refused. */
    private static final class Requests<Q> extends SimpleForwardingServerCallListener<Q> {

        private final ServerCall<Q, ?> call;
        private final MethodDescriptor<?, ?> typed;
        private final Services services;
        private boolean refused; // gRPC calls a listener from one thread at a time

        Requests(ServerCall.Listener<Q> next, ServerCall<Q, ?> call, MethodDescriptor<?, ?> typed, Services services) {
            super(next);
            this.call = call;
            this.typed = typed;
            this.services = services;
        }

        @Override
        public void onMessage(Q message) {
            if (refused) {
                return;
            }
            Optional<Status> refusal = services.store().flatMap(store -> refusal(parsed(message), store.view()));
            refused = refusal.isPresent();
            refusal.ifPresentOrElse(status -> call.close(status, new Metadata()), () -> super.onMessage(message));
        }

        private Object parsed(Object message) {
            try {
                return message instanceof byte[] bytes ? typed.parseRequest(new ByteArrayInputStream(bytes)) : message;
            } catch (StatusRuntimeException unreadable) {
                return message; // the leader answers with the reason
            }
        }

        @Override
        public void onHalfClose() {
            if (!refused) {
                super.onHalfClose();
            }
        }
    }
}
