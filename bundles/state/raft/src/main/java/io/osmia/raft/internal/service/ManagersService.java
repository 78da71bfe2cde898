package io.osmia.raft.internal.service;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.osmia.model.FeatureLevel;
import io.osmia.roles.Channels;
import io.osmia.roles.JoinAttempts;
import io.osmia.roles.Leadership;
import io.osmia.roles.MemberChanges;
import io.osmia.roles.Membership;
import io.osmia.roles.Membership.Member;
import io.osmia.roles.MembershipException;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.transport.Caller;
import io.osmia.transport.memory.Unary;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.osmia.JoinRequest;
import io.osmia.wire.osmia.JoinResponse;
import io.osmia.wire.osmia.LeaveRequest;
import io.osmia.wire.osmia.LeaveResponse;
import io.osmia.wire.osmia.ManagerMember;
import io.osmia.wire.osmia.ManagersGrpc;
import io.osmia.wire.osmia.TransferLeadershipRequest;
import io.osmia.wire.osmia.TransferLeadershipResponse;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Changes of the group of managers on request (rule 8.4). Exists on the leader; others pass calls on to it. */
@Component(service = {BindableService.class, JoinAttempts.class})
public final class ManagersService implements BindableService, JoinAttempts {

    private final MemberChanges changes;
    private final Membership membership;
    private final Store store;
    private final Newcomer.Check reachable;
    /** By node id. */
    private final Map<String, Attempt> attempts = new ConcurrentHashMap<>();

    @Activate
    public ManagersService(
            @Reference Leadership leadership,
            @Reference MemberChanges changes,
            @Reference Membership membership,
            @Reference Store store,
            @Reference Channels channels) {
        this(changes, membership, store, new NewcomerHealth(channels));
    }

    ManagersService(MemberChanges changes, Membership membership, Store store, Newcomer.Check reachable) {
        this.changes = changes;
        this.membership = membership;
        this.store = store;
        this.reachable = reachable;
    }

    @Override
    public ServerServiceDefinition bindService() {
        return new Calls().bindService();
    }

    @Override
    public Optional<Attempt> lastOf(String nodeId) {
        return Optional.ofNullable(attempts.get(nodeId));
    }

    private List<ManagerMember> join(JoinRequest request) {
        Caller caller = Caller.current();
        if (request.getRaftId() <= 0) {
            throw refused(Status.Code.INVALID_ARGUMENT, "no raft id in raft join request");
        }
        Member newcomer = Newcomer.of(request, caller);
        Node node = requireManager(newcomer.nodeId());
        attempts.keySet().removeIf(id -> store.view().get(Table.NODES, id) == null);
        attempts.putIfAbsent(newcomer.nodeId(), new Attempt(newcomer, ""));
        try {
            requireVersion(newcomer, node, request.getFeatureLevel());
            reachable.require(newcomer.address());
            changes.add(newcomer);
        } catch (MembershipException | StatusRuntimeException e) {
            attempts.put(newcomer.nodeId(), new Attempt(newcomer, String.valueOf(e.getMessage())));
            throw e;
        }
        attempts.remove(newcomer.nodeId());
        return membership.members().stream().map(ManagersService::wire).toList();
    }

    /** Refuses a node that is being demoted or was removed, since it may still hold a manager's certificate. */
    private Node requireManager(String nodeId) {
        @Nullable Node node = store.view().get(Table.NODES, nodeId);
        if (node == null) {
            throw refused(Status.Code.NOT_FOUND, "node " + nodeId + " not found in the cluster");
        }
        if (node.getSpec().getDesiredRole() != NodeRole.MANAGER) {
            throw refused(
                    Status.Code.FAILED_PRECONDITION,
                    "node " + nodeId + " has the role worker, so it cannot join the managers; run 'osmia node"
                            + " promote' for it first");
        }
        return node;
    }

    /** Rule 8.9.4. A member that only reports new addresses is not refused: the others may need its vote. */
    private void requireVersion(Member newcomer, Node node, int level) {
        if (membership.members().stream().anyMatch(member -> member.raftId() == newcomer.raftId())) {
            return;
        }
        FeatureLevel.refusal(node, level).ifPresent(reason -> {
            throw refused(Status.Code.FAILED_PRECONDITION, reason);
        });
    }

    static ManagerMember wire(Member member) {
        return ManagerMember.newBuilder()
                .setRaftId(member.raftId())
                .setNodeId(member.nodeId())
                .setAddress(member.address())
                .setRaftAddress(member.raftAddress())
                .setLeader(member.leader())
                .setReachable(member.reachable())
                .build();
    }

    private void leave(LeaveRequest request) {
        if (request.getRaftId() == 0) {
            throw refused(Status.Code.INVALID_ARGUMENT, "no node information provided");
        }
        changes.remove(request.getRaftId());
    }

    private void transfer(TransferLeadershipRequest request) {
        String nodeId = request.getNodeId();
        if (nodeId.isEmpty()) {
            changes.transferLeadership(OptionalLong.empty());
            return;
        }
        Member to = membership.members().stream()
                .filter(member -> member.nodeId().equals(nodeId))
                .findFirst()
                .orElseThrow(() -> RefusalCode.NO_MEMBER.on(Status.NOT_FOUND)
                        .withDescription("can't find manager in raft memberlist").asRuntimeException());
        changes.transferLeadership(OptionalLong.of(to.raftId()));
    }

    private static StatusRuntimeException refused(Status.Code code, String message) {
        return code.toStatus().withDescription(message).asRuntimeException();
    }

    private static StatusRuntimeException status(MembershipException e) {
        Status status = switch (e.reason()) {
            case NOT_LEADER -> RefusalCode.LEADER_CHANGED.on(Status.FAILED_PRECONDITION);
            case QUORUM -> RefusalCode.MANAGERS_FAILED.on(Status.FAILED_PRECONDITION);
            case UNKNOWN_MEMBER -> Status.NOT_FOUND;
            case UNREACHABLE -> RefusalCode.MANAGERS_FAILED.on(Status.UNAVAILABLE);
            case TIMEOUT -> RefusalCode.MANAGERS_FAILED.on(Status.DEADLINE_EXCEEDED);
        };
        return status.withDescription(e.getMessage()).asRuntimeException();
    }

    private static <A> void answer(StreamObserver<A> observer, Supplier<A> call) {
        A answer;
        try {
            answer = call.get();
        } catch (MembershipException e) {
            observer.onError(status(e));
            return;
        } catch (StatusRuntimeException e) {
            observer.onError(e);
            return;
        }
        Unary.answer(observer, answer);
    }

    private final class Calls extends ManagersGrpc.ManagersImplBase {

        @Override
        public void join(JoinRequest request, StreamObserver<JoinResponse> observer) {
            answer(
                    observer,
                    () -> JoinResponse.newBuilder()
                            .addAllMembers(ManagersService.this.join(request))
                            .build());
        }

        @Override
        public void leave(LeaveRequest request, StreamObserver<LeaveResponse> observer) {
            answer(observer, () -> {
                ManagersService.this.leave(request);
                return LeaveResponse.getDefaultInstance();
            });
        }

        @Override
        public void transferLeadership(
                TransferLeadershipRequest request, StreamObserver<TransferLeadershipResponse> observer) {
            answer(observer, () -> {
                transfer(request);
                return TransferLeadershipResponse.getDefaultInstance();
            });
        }
    }
}
