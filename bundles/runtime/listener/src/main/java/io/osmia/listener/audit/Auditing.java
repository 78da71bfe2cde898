package io.osmia.listener.audit;

import com.google.protobuf.Message;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.listener.access.Authorization;
import io.osmia.listener.access.Callers;
import io.osmia.listener.access.ForwardedHeaders;
import io.osmia.listener.access.Rank;
import io.osmia.listener.services.KnownService;
import io.osmia.listener.services.Services;
import io.osmia.roles.Credentials;
import io.osmia.transport.Caller;
import io.osmia.wire.MethodEffects;
import io.osmia.wire.osmia.AuditRecord;
import io.osmia.wire.osmia.ExchangeTokenResponse;
import io.osmia.wire.osmia.IssuedCertificate;
import io.osmia.wire.osmia.LoginsGrpc;
import io.osmia.wire.osmia.PluginOrder;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes an audit record of each change, exec and refusal (rule 7.9.8). The manager that the caller is connected to
 * writes it, because the leader does not know the front that the caller used.
 */
public final class Auditing implements ServerInterceptor {

    private final AuditLog log;
    private final Services services;
    private final Authorization authorization;

    public Auditing(AuditLog log, Services services, Authorization authorization) {
        this.log = log;
        this.services = services;
        this.authorization = authorization;
    }

    /** The methods of services that other bundles add are audited, since their effect is unknown. */
    private static boolean isAudited(MethodDescriptor<?, ?> method) {
        return switch (MethodEffects.of(method)) {
            case CHANGE, DISCLOSURE -> true;
            case READ, SESSION -> false;
            case UNDECLARED, UNRECOGNIZED -> !Authorization.isForeign(method);
        };
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Caller peer = Objects.requireNonNull(call.getAttributes().get(Callers.CALLER));
        if (!peer.local() && peer.role().equals(Credentials.MANAGER_NAME)
                && ForwardedHeaders.redirects(headers).isPresent()) {
            return next.startCall(call, headers);
        }
        Audited<Q, A> audited = new Audited<>(call);
        return new SimpleForwardingServerCallListener<>(next.startCall(audited, headers)) {
            @Override
            public void onMessage(Q message) {
                audited.received(message);
                super.onMessage(message);
            }

            /** A cancelled call is recorded too, because its change may have been made. */
            @Override
            public void onCancel() {
                audited.ended(Status.Code.CANCELLED);
                super.onCancel();
            }
        };
    }

    private final class Audited<Q, A> extends SimpleForwardingServerCall<Q, A> {

        private final AuditRecord caller;

        /** Taken at the start of a change, which may revoke its own caller. Null for other calls, which rarely need it. */
        private final @Nullable Rank rankAtStart;

        // guarded by this
        private final AuditRecord.Builder record = AuditRecord.newBuilder();
        private List<AuditRecord> parts = List.of();
        private boolean change;
        private boolean received;
        private boolean ended;

        Audited(ServerCall<Q, A> call) {
            super(call);
            this.caller = Objects.requireNonNull(call.getAttributes().get(Callers.AUDITED));
            this.change = isAudited(call.getMethodDescriptor());
            this.rankAtStart = change ? authorization.rank(call.getAttributes()) : null;
        }

        synchronized void received(Q message) {
            if (received || !change) {
                return;
            }
            received = true;
            Optional<Message> request = parsed(message);
            request.ifPresent(parsed -> AuditedObject.describe(parsed, services.store(), record));
            if (request.orElse(null) instanceof SubmitDeploymentRequest deployment) {
                parts = AuditedObject.writes(deployment, services.store());
            }
            change = !(request.orElse(null) instanceof PluginOrder order && order.hasList());
            if (change && getMethodDescriptor().getType() != MethodDescriptor.MethodType.UNARY) {
                write("STARTED", rankAtStart == Rank.VIEWER);
            }
        }

        /** A call that is forwarded has raw bytes as messages. */
        private Optional<Message> parsed(Q message) {
            if (!(message instanceof byte[] raw)) {
                return message instanceof Message parsed ? Optional.of(parsed) : Optional.empty();
            }
            String name = getMethodDescriptor().getFullMethodName();
            try {
                return KnownService.named(String.valueOf(getMethodDescriptor().getServiceName())).stream()
                        .flatMap(service -> service.descriptor().get().getMethods().stream())
                        .filter(method -> method.getFullMethodName().equals(name))
                        .findFirst()
                        .map(method -> (Message) method.parseRequest(new ByteArrayInputStream(raw)));
            } catch (StatusRuntimeException unreadable) {
                return Optional.empty();
            }
        }

        /** The caller of a login has a name only in the answer. */
        @Override
        public void sendMessage(A message) {
            if (getMethodDescriptor().getFullMethodName().equals(LoginsGrpc.SERVICE_NAME + "/ExchangeToken")) {
                loggedIn((message instanceof byte[] raw
                        ? LoginsGrpc.getExchangeTokenMethod().parseResponse(new ByteArrayInputStream(raw))
                        : (ExchangeTokenResponse) message).getHolder());
            }
            super.sendMessage(message);
        }

        private synchronized void loggedIn(IssuedCertificate holder) {
            record.setName(holder.getName());
        }

        /** Writes the record before the status, so that a caller who has the answer finds the record. */
        @Override
        public void close(Status status, Metadata trailers) {
            ended(status.getCode());
            super.close(status, trailers);
        }

        /** A call that ends before its request has changed nothing, and may end on the event loop. */
        synchronized void ended(Status.Code code) {
            boolean refused = code == Status.Code.PERMISSION_DENIED
                    || (code == Status.Code.RESOURCE_EXHAUSTED && !change) // a change may have lost only its answer
                    || (change && code != Status.Code.OK
                            && (!received || rankAtStart == Rank.VIEWER || rankAtStart == Rank.NOBODY));
            if (!ended && (change || refused)) {
                write(code.name(), refused);
            }
            ended = true;
        }

        private void write(String result, boolean refused) {
            AuditRecord whole = caller.toBuilder()
                    .mergeFrom(record.build())
                    .setMethod(KnownService.shortName(getMethodDescriptor()))
                    .setResult(result)
                    .build();
            Rank rank = rankAtStart == null ? authorization.rank(getAttributes()) : rankAtStart;
            if (refused) {
                log.refusal(rank, whole);
            } else if (!parts.isEmpty() && result.equals(Status.Code.OK.name())) {
                parts.forEach(part -> log.change(rank, whole.toBuilder().mergeFrom(part).build()));
            } else {
                log.change(rank, whole);
            }
        }
    }
}
