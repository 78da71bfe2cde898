package io.osmia.listener;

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
import io.osmia.roles.Credentials;
import io.osmia.transport.Caller;
import io.osmia.wire.osmia.AuditRecord;
import io.osmia.wire.osmia.PluginOrder;
import java.io.ByteArrayInputStream;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Writes an audit record of each change, exec and refusal (rule 7.9.8). The manager that the caller is connected to
 * writes it, because the leader does not know the front that the caller used.
 */
final class Auditing implements ServerInterceptor {

    /** Methods are audited unless they are excluded here, so that a new one is audited from the start. */
    private static final Pattern NO_CHANGE = Pattern.compile(
            "(Dispatcher|LogBroker|NodeNetworks|Raft|Health|ServerReflection)\\..*|(Statistics|Containers)\\.Report"
                    + "|.*\\.(Get(?!UnlockKey).*|List.*|Read.*|Watch.*|SubscribeLogs|Attend|Answer|NodeCertificateStatus)");

    private final AuditLog log;
    private final Services services;
    private final Map<String, Boolean> changes = new ConcurrentHashMap<>();

    Auditing(AuditLog log, Services services) {
        this.log = log;
        this.services = services;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Caller peer = Objects.requireNonNull(call.getAttributes().get(Callers.CALLER));
        if (!peer.local() && peer.role().equals(Credentials.MANAGER_NAME)
                && ForwardedHeaders.redirects(headers).isPresent()) {
            return next.startCall(call, headers);
        }
        Audited<Q, A> audited = new Audited<>(call, peer);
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

        private final Caller peer;
        private final AuditRecord caller;

        // guarded by this
        private final AuditRecord.Builder record = AuditRecord.newBuilder();
        private boolean change;
        private boolean received;
        private boolean ended;

        Audited(ServerCall<Q, A> call, Caller peer) {
            super(call);
            this.peer = peer;
            this.caller = Objects.requireNonNull(call.getAttributes().get(Callers.AUDITED));
            MethodDescriptor<Q, A> method = call.getMethodDescriptor();
            this.change = changes.computeIfAbsent(
                    method.getFullMethodName(), name -> !NO_CHANGE.matcher(KnownService.shortName(method)).matches());
        }

        synchronized void received(Q message) {
            if (received || !change) {
                return;
            }
            received = true;
            Optional<Message> request = parsed(message);
            request.ifPresent(parsed -> AuditedObject.describe(parsed, services.store(), record));
            change = !(request.orElse(null) instanceof PluginOrder order && order.hasList());
            if (change && getMethodDescriptor().getType() != MethodDescriptor.MethodType.UNARY) {
                write("STARTED", isViewer());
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

        /** Writes the record before the status, so that a caller who has the answer finds the record. */
        @Override
        public void close(Status status, Metadata trailers) {
            ended(status.getCode());
            super.close(status, trailers);
        }

        synchronized void ended(Status.Code code) {
            boolean refused = code == Status.Code.PERMISSION_DENIED
                    || code == Status.Code.RESOURCE_EXHAUSTED
                    || (change && code != Status.Code.OK && (isViewer() || peer.role().isEmpty()));
            if (!ended && (change || refused)) {
                write(code.name(), refused);
            }
            ended = true;
        }

        private boolean isViewer() {
            return peer.role().equals(Credentials.VIEWER_NAME);
        }

        private void write(String result, boolean refused) {
            AuditRecord whole = caller.toBuilder()
                    .mergeFrom(record.build())
                    .setMethod(KnownService.shortName(getMethodDescriptor()))
                    .setResult(result)
                    .build();
            if (refused) {
                log.refusal(whole);
            } else {
                log.change(whole);
            }
        }
    }
}
