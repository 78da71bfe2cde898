package io.osmia.addon.reboots;

import io.grpc.Status;
import io.osmia.client.OsmiaClient;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.AcknowledgeProblemRequest;
import io.osmia.wire.osmia.AlertsGrpc;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.osmia.ListProblemsRequest;
import io.osmia.wire.osmia.ProblemsGrpc;
import io.osmia.wire.osmia.RebootTurn;
import io.osmia.wire.swarmkit.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Tells the problems of a planned absence from those that stop a round. */
final class TurnProblems {

    private static final Set<String> OF_THE_NODE =
            Set.of("node-down", "manager-unreachable", "manager-catching-up", "engine-down");
    private static final Set<String> EFFECTS =
            Set.of("quorum-at-risk", "no-active-node", "manager-link-broken", "tasks-waiting",
                    "tasks-missing", "tasks-failing", "tasks-unready", "role-vacant", "route-failing", "stop-blocked");

    /** Acknowledgements are renewed while a turn lasts, so alerts resume whatever becomes of the round or its controller. */
    private static final Duration SILENCE = Duration.ofMinutes(3);
    /** A service that is down for longer is told, also during a turn. */
    private static final Duration LONGEST_OUTAGE = Duration.ofMinutes(4);

    private final OsmiaClient client;
    private final List<Concern> present;

    TurnProblems(OsmiaClient client) {
        this.client = client;
        this.present = ProblemsGrpc.newBlockingStub(client.channel()).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                .listProblems(ListProblemsRequest.getDefaultInstance()).getProblemsList();
    }

    /** For {@link RebootTurn#getProblemsList}. */
    List<String> identities() {
        return present.stream().map(TurnProblems::identity).toList();
    }

    private static String identity(Concern problem) {
        return problem.getKey() + "/" + problem.getSeverity();
    }

    private Stream<Concern> begunIn(RebootTurn turn) {
        return present.stream().filter(problem -> !turn.getProblemsList().contains(identity(problem)));
    }

    Optional<String> newCritical(RebootTurn turn) {
        return begunIn(turn).filter(problem -> problem.getSeverity() == Concern.Severity.CRITICAL).findFirst()
                .map(TurnProblems::text);
    }

    /** It may come from the kernel of an earlier window, which the other machines must not get. */
    Optional<String> brokenNode() {
        return present.stream()
                .filter(problem -> problem.getKind().equals("node")
                        && problem.getSeverity() == Concern.Severity.CRITICAL
                        && !problem.hasAcknowledgement())
                .findFirst().map(TurnProblems::text);
    }

    /** An effect of the absence that has not ended, such as the crash loop of a database's clients. */
    Optional<String> aftereffect(RebootTurn turn, Node node) {
        return planned(turn, node).findFirst().map(TurnProblems::text);
    }

    private static String text(Concern problem) {
        return problem.getKind() + " " + problem.getName() + " has the problem " + problem.getCode();
    }

    private Stream<Concern> planned(RebootTurn turn, Node node) {
        return begunIn(turn).filter(problem -> EFFECTS.contains(problem.getCode())
                || (OF_THE_NODE.contains(problem.getCode()) && problem.getId().equals(node.getId())));
    }

    void silence(RebootTurn turn, Node node, Instant now) {
        for (Concern problem : planned(turn, node).toList()) {
            boolean isOutage = problem.getKind().equals("service") && problem.getSeverity() == Concern.Severity.CRITICAL
                    && problem.hasSince();
            Duration time =
                    isOutage ? Duration.between(now, Times.of(problem.getSince()).plus(LONGEST_OUTAGE)) : SILENCE;
            if (time.isPositive() && !isSilentAt(problem, now.plus(time.dividedBy(2)))) {
                ExpectedStatus.emptyOn(
                        () -> AlertsGrpc.newBlockingStub(client.channel()).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                                .acknowledgeProblem(AcknowledgeProblemRequest.newBuilder().setName(problem.getKey())
                                        .setDuration(Times.of(time)).build()),
                        Status.Code.NOT_FOUND);
            }
        }
    }

    private static boolean isSilentAt(Concern problem, Instant time) {
        return problem.hasAcknowledgement()
                && (!problem.getAcknowledgement().hasUntil()
                        || Times.of(problem.getAcknowledgement().getUntil()).isAfter(time));
    }
}
