package io.osmia.monitoring.internal;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.osmia.api.notification.Problem;
import io.osmia.api.notification.ProblemReports;
import io.osmia.roles.Channels;
import io.osmia.roles.Credentials;
import io.osmia.roles.Membership;
import io.osmia.roles.Membership.Member;
import io.osmia.roles.loops.RunningTime;
import io.osmia.roles.loops.Ticker;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.GetManagerStatusRequest;
import io.osmia.wire.osmia.ManagerStateGrpc;
import io.osmia.wire.osmia.ManagerStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** On the leader: finds managers that answer it, but do not reach each other. They could not replace it. */
@Component(service = {}, immediate = true)
public final class ManagerLinks {

    /** Problem: a manager does not reach another at a stored address, so a failover can fail. */
    private static final String MANAGER_LINK_BROKEN = "manager-link-broken";

    private static final Duration ROUND = Duration.ofSeconds(10);

    /** Without a finding or a change of members, only every so many rounds ask, since that needs new connections. */
    private static final int ROUNDS = 6;

    private final Membership membership;
    private final Channels channels;
    private final Store store;
    private final ProblemReports reports;
    private final Ticker ticker;

    // only the ticker's thread uses the following
    private List<Member> asked = List.of();
    private List<Problem> suspected = List.of();
    private long round;

    @Activate
    public ManagerLinks(@Reference Membership membership, @Reference Channels channels, @Reference Store store,
            @Reference ProblemReports reports) {
        this.membership = membership;
        this.channels = channels;
        this.store = store;
        this.reports = reports;
        this.ticker = new Ticker("manager-links", ROUND, this::check);
    }

    private void check() {
        if (RunningTime.isStarved()) {
            // The handshakes would add load, and their timeouts would say nothing about the links.
            return;
        }
        List<Member> members = membership.members().stream().filter(Member::reachable).toList();
        if (round++ % ROUNDS != 0 && suspected.isEmpty() && members.equals(asked)) {
            return;
        }
        List<Problem> found = members.size() < 2 ? List.of()
                : members.stream().flatMap(member -> problem(member, members).stream()).toList();
        // A single failure can be a restart. Until the second round, the problems of the former leader stand.
        if (round > 1 || found.isEmpty()) {
            reports.report("manager-links", found.stream().filter(suspected::contains).toList());
        }
        asked = members;
        suspected = found;
    }

    private Optional<Problem> problem(Member from, List<Member> members) {
        List<String> unreached = new ArrayList<>();
        View view = store.view();
        ManagedChannel channel = channels.open(from.address(), Credentials.MANAGER_NAME);
        try {
            status(channel, from).ifPresent(own -> members.stream().filter(to -> !to.equals(from)).forEach(to -> {
                if (own.getUnreachedList().contains(to.raftAddress())) {
                    unreached.add(ProblemRules.host(to, to.raftAddress(), view));
                }
                if (status(channel, to).isEmpty()) {
                    unreached.add(ProblemRules.host(to, to.address(), view));
                }
            }));
        } finally {
            channel.shutdownNow();
        }
        return Optional.ofNullable(view.get(Table.NODES, from.nodeId())).filter(_ -> !unreached.isEmpty())
                .map(node -> Problem.warning(MANAGER_LINK_BROKEN, "node", node.getId(), Texts.name(node),
                        "The manager cannot reach " + String.join(", ", unreached) + ", so a failover may fail.")
                        .next("Open the port between the machines, or correct --advertise-remote-api or --advertise-raft-api.",
                                "osmia node doctor"));
    }

    /** The called manager asks another one at its remote API. Empty if either does not answer. */
    private static Optional<ManagerStatus> status(ManagedChannel called, Member of) {
        try {
            return Optional.of(ManagerStateGrpc.newBlockingStub(called).withDeadlineAfter(ROUND)
                    .getManagerStatus(GetManagerStatusRequest.newBuilder().setNodeId(of.nodeId()).build()).getStatus());
        } catch (StatusRuntimeException e) {
            return Optional.empty();
        }
    }

    @Deactivate
    void stop() {
        ticker.close();
    }
}
