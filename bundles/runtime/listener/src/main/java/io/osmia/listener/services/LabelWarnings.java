package io.osmia.listener.services;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.UnknownLabel;
import io.osmia.wire.swarmkit.CreateServiceResponse;
import io.osmia.wire.swarmkit.UpdateServiceResponse;
import java.util.List;
import java.util.Set;

/** Names the unknown labels of a written service in the trailers, since SwarmKit's answers have no field for warnings. */
public final class LabelWarnings<Q, A> extends SimpleForwardingServerCall<Q, A> {

    private static final Metadata.Key<String> WARNING =
            Metadata.Key.of("osmia-warning", Metadata.ASCII_STRING_MARSHALLER);
    private static final Set<String> METHODS = Set.of("CreateService", "UpdateService");

    private List<UnknownLabel> unknown = List.of(); // handlers answer from one thread at a time

    private LabelWarnings(ServerCall<Q, A> call) {
        super(call);
    }

    public static <Q, A> ServerMethodDefinition<Q, A> of(ServerMethodDefinition<Q, A> method) {
        return METHODS.contains(String.valueOf(method.getMethodDescriptor().getBareMethodName()))
                ? method.withServerCallHandler(
                        (call, headers) -> method.getServerCallHandler().startCall(new LabelWarnings<>(call), headers))
                : method;
    }

    @Override
    public void sendMessage(A answer) {
        unknown = switch (answer) {
            case CreateServiceResponse created -> ServiceSettings.TABLE.unknown(created.getService().getSpec());
            case UpdateServiceResponse updated -> ServiceSettings.TABLE.unknown(updated.getService().getSpec());
            default -> List.of();
        };
        super.sendMessage(answer);
    }

    @Override
    public void close(Status status, Metadata trailers) {
        unknown.forEach(label -> trailers.put(WARNING, label.text().replaceAll("[^ -~]", "?")));
        super.close(status, trailers);
    }
}
