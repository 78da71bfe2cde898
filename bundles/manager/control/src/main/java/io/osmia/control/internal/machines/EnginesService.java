package io.osmia.control.internal.machines;

import static io.osmia.wire.RefusalCode.NODE_FAILED;
import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import io.osmia.control.RefusedException;
import io.osmia.control.admission.EngineObjects;
import io.osmia.control.admission.Policies;
import io.osmia.control.calls.Admission;
import io.osmia.dispatcher.rendezvous.Protocol;
import io.osmia.dispatcher.rendezvous.Rendezvous;
import io.osmia.model.NodeSoftware;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.transport.Caller;
import io.osmia.transport.TransferProgress;
import io.osmia.wire.osmia.AttendExecsRequest;
import io.osmia.wire.osmia.EngineInput;
import io.osmia.wire.osmia.EngineInput.Rights;
import io.osmia.wire.osmia.EngineOutput;
import io.osmia.wire.osmia.EngineRequest;
import io.osmia.wire.osmia.EnginesGrpc;
import io.osmia.wire.osmia.WaitingExec;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Serves {@code osmia.v1.Engines}: connects the call of a client with a call of the node, and tells the node the caller's rights. */
@Component(service = BindableService.class)
public final class EnginesService extends EnginesGrpc.EnginesImplBase implements Protocol<EngineInput, EngineOutput> {

    private final Supplier<View> state;
    private final Admission admission;
    private final TransferProgress transfers;
    private final Rendezvous<EngineInput, EngineOutput> rendezvous;

    @Activate
    public EnginesService(@Reference Leadership leadership, @Reference Store store, @Reference Ids ids,
            @Reference Policies policies, @Reference TransferProgress transfers) {
        this.transfers = transfers;
        state = store::view;
        admission = Admission.of(policies);
        rendezvous = new Rendezvous<>(this, state, ids::next);
    }

    @Override
    public StreamObserver<EngineInput> send(StreamObserver<EngineOutput> client) {
        return rendezvous.call(client, first -> route(admitted(first), Rights.ALL));
    }

    private EngineInput admitted(EngineInput first) throws StatusException {
        View view = state.get();
        try {
            EngineObjects.createdBy(view, first.getStart()).ifPresent(object -> admission.admit(view, object));
            return first;
        } catch (RefusedException refused) {
            throw refused.refusal().status().asException();
        }
    }

    @Override
    public StreamObserver<EngineInput> read(StreamObserver<EngineOutput> client) {
        Rights rights = Caller.isViewer() ? Rights.VIEW : Rights.READ;
        return rendezvous.call(client, first -> route(first, rights));
    }

    @Override
    public void attend(AttendExecsRequest request, StreamObserver<WaitingExec> node) {
        rendezvous.register(node);
    }

    @Override
    public StreamObserver<EngineOutput> answer(StreamObserver<EngineInput> node) {
        return rendezvous.answer(node);
    }

    private Rendezvous.Destination<EngineInput> route(EngineInput first, Rights rights) throws StatusException {
        String nodeId = first.getStart().getNodeId();
        @Nullable Node node = state.get().get(Table.NODES, nodeId);
        if (node == null) {
            throw Status.NOT_FOUND.withDescription("node " + nodeId + " not found").asException();
        }
        if (node.getStatus().getState() == NodeStatus.State.DOWN) {
            throw NODE_FAILED.on(Status.UNAVAILABLE)
                    .withDescription(name(nodeId) + " is down; try again when it is back")
                    .asException();
        }
        if (NodeSoftware.isStock(node)) {
            throw NODE_FAILED.on(Status.UNIMPLEMENTED)
                    .withDescription(NodeSoftware.needsOsmia("a request to the engine", node)
                            + "; use the engine on that machine")
                    .asException();
        }
        return new Rendezvous.Destination<>(nodeId, first.toBuilder().setRights(rights).build());
    }

    private String name(String nodeId) {
        @Nullable Node node = state.get().get(Table.NODES, nodeId);
        String hostname = node == null ? "" : node.getDescription().getHostname();
        return "node " + (hostname.isEmpty() ? nodeId : hostname);
    }

    @Override
    public EngineInput endOfInput() {
        return EngineInput.newBuilder().setEnd(true).build();
    }

    @Override
    public String callId(EngineOutput first) {
        return first.getCallId();
    }

    @Override
    public Optional<Status> failure(EngineOutput message) {
        if (!message.hasFailure()) {
            return Optional.empty();
        }
        Status status =
                Status.fromCodeValue(message.getFailure().getCode()).withDescription(message.getFailure().getMessage());
        return Optional.of(switch (status.getCode()) {
            case PERMISSION_DENIED, INVALID_ARGUMENT -> status; // the request is at fault
            default -> NODE_FAILED.on(status);
        });
    }

    @Override
    public boolean isLast(EngineOutput message) {
        return message.getEnd();
    }

    @Override
    public void onInput(EngineInput start, EngineInput message) {
        transferOf(start).ifPresent(transfer -> transfers.add(transfer, message.getData().size()));
    }

    @Override
    public void onOutput(EngineInput start, EngineOutput message) {
        if (message.getEnd() || message.hasFailure()) {
            transferOf(start).ifPresent(transfers::end);
        } else {
            transferOf(start).ifPresent(transfer -> transfers.add(transfer, message.getData().size()));
        }
    }

    private static Optional<TransferProgress.Key> transferOf(EngineInput start) {
        EngineRequest request = start.getStart();
        return request.getTransferId().isEmpty() || start.getRights() != Rights.ALL ? Optional.empty()
                : Optional.of(TransferProgress.Key.ofImage(request.getNodeId(), request.getTransferId()));
    }

    @Override
    public Status lost(String nodeId) {
        return NODE_FAILED.on(Status.UNAVAILABLE)
                .withDescription(name(nodeId) + " disconnected during the request; see 'osmia node ls'");
    }

    @Override
    public Status silent(String nodeId) {
        return NODE_FAILED.on(Status.UNAVAILABLE)
                .withDescription(name(nodeId) + " does not answer; see 'osmia node ls', and try again");
    }

    @Deactivate
    public void stop() {
        rendezvous.close(Status.UNAVAILABLE.withDescription("the cluster's leader has changed; try again"));
    }
}
