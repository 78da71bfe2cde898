package io.osmia.dashboard;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.osmia.roles.ApiUser;
import io.osmia.transport.Caller;
import io.osmia.transport.memory.Unary;
import io.osmia.wire.osmia.CreateDashboardLinkRequest;
import io.osmia.wire.osmia.CreateDashboardLinkResponse;
import io.osmia.wire.osmia.DashboardsGrpc;
import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code osmia.v1.Dashboards}. It needs the caller's certificates, which only the attributes of the call have. */
@Component(service = BindableService.class)
public final class DashboardLinks implements BindableService {

    /** A front could not end the sessions of its users, and a session must not prolong itself. */
    private static final Set<String> WAYS = Set.of("socket", "tls");

    private final DashboardPort port;

    @Activate
    public DashboardLinks(@Reference DashboardPort port) {
        this.port = port;
    }

    @Override
    public ServerServiceDefinition bindService() {
        return ServerServiceDefinition.builder(DashboardsGrpc.getServiceDescriptor())
                .addMethod(DashboardsGrpc.getCreateLinkMethod(), (call, headers) -> ServerCalls
                        .<CreateDashboardLinkRequest, CreateDashboardLinkResponse>asyncUnaryCall(
                                (_, answer) -> createLink(call.getAttributes().get(Caller.USER), answer))
                        .startCall(call, headers))
                .build();
    }

    private void createLink(@Nullable ApiUser user, StreamObserver<CreateDashboardLinkResponse> answer) {
        if (user == null || !WAYS.contains(user.way()) || Caller.current().forwarded()) {
            throw Status.PERMISSION_DENIED
                    .withDescription(
                            "sign-in links are only issued over the control socket or with a client certificate; run 'osmia dashboard' with one of them")
                    .asRuntimeException();
        }
        try {
            Unary.answer(answer, port.link(user));
        } catch (IOException e) {
            throw Status.FAILED_PRECONDITION.withDescription(e.getMessage()).asRuntimeException();
        }
    }
}
