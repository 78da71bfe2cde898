package io.osmia.addon.reboots;

import com.google.protobuf.Timestamp;
import io.grpc.Status;
import io.osmia.api.notification.Problem;
import io.osmia.client.NodeName;
import io.osmia.client.plugin.ControllerContext;
import io.osmia.client.reboots.Reboots;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.MachineBoot;
import io.osmia.wire.osmia.RebootRound;
import io.osmia.wire.osmia.RebootRound.Step;
import io.osmia.wire.swarmkit.Node;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Begins the round of each window, advances rounds, and reports their problems. Not thread-safe. */
public final class RebootPasses {

    /** Problem: a rolling reboot has stopped, because a machine or its services did not come back. */
    private static final String REBOOT_FAILED = "reboot-failed";
    /** Problem: a machine requires a reboot, and was not rebooted in two maintenance windows. */
    private static final String REBOOT_POSTPONED = "reboot-postponed";

    private static final Duration BUSY = Duration.ofSeconds(2);
    private static final Duration IDLE = Duration.ofSeconds(10);
    private static final Duration BETWEEN_SURVEYS = Duration.ofMinutes(1);

    private final ControllerContext context;
    private final Reboots reboots;
    private final Window window;
    private final InstantSource clock;
    private Instant surveyed = Instant.EPOCH;

    public RebootPasses(ControllerContext context, Window window, InstantSource clock) {
        this.context = context;
        this.reboots = new Reboots(context.client());
        this.window = window;
        this.clock = clock;
    }

    /** Makes one pass, and returns the time until the next. */
    public Duration next() {
        // A round hands the leadership over, which fails calls for a moment.
        return ExpectedStatus.emptyOn(this::pass, Status.Code.UNAVAILABLE, Status.Code.ABORTED).orElse(BUSY);
    }

    private Duration pass() {
        RebootRound before = reboots.round();
        Instant now = clock.instant();
        RebootRound after = before.getStep() == Step.ENDED ? inWindow(before, now)
                : new RoundSteps(context.client(), before, window, now).next();
        if (!after.equals(before)) {
            // After a command's write, the next pass decides again.
            reboots.update(stored -> stored.equals(before) ? after : stored);
        }
        context.report(problems(after));
        boolean waitsOn = after.getStep() == Step.WAITING && after.equals(before);
        return waitsOn || after.getStep() == Step.ENDED ? IDLE : BUSY;
    }

    /** A window has one round, so a machine that keeps asking reboots once in it. */
    private RebootRound inWindow(RebootRound last, Instant now) {
        Optional<Timestamp> start = window.openSince(now).map(Times::of).filter(time -> !time.equals(last.getWindow()));
        if (start.isEmpty() || Duration.between(surveyed, now).abs().compareTo(BETWEEN_SURVEYS) < 0) {
            return last;
        }
        surveyed = now;
        RebootRound.Builder round =
                RebootRound.newBuilder().setStep(Step.WAITING).setUnattended(true).setWindow(start.get())
                        .setPostponed(last.getPostponed());
        ClusterState cluster = new ClusterState(context.client());
        for (Node node : cluster.nodes()) {
            MachineBoot boot = reboots.boot(node);
            if (boot.getRebootRequired()) {
                Optional.of(boot.getRefusal()).filter(text -> !text.isEmpty()).or(() -> cluster.needsPerson(node))
                        .ifPresentOrElse(
                                why -> round.addSkipped(NodeName.of(node) + " is skipped: " + why),
                                () -> round.addNodeIds(node.getId()));
            }
        }
        if (round.getNodeIdsCount() + round.getSkippedCount() > 0) {
            return round.build();
        }
        return cluster.absence().isEmpty() ? last.toBuilder().clearPostponed().build() : last;
    }

    private List<Problem> problems(RebootRound round) {
        List<Problem> problems = new ArrayList<>();
        if (round.getFailed()) {
            problems.add(Problem.warning(REBOOT_FAILED, "cluster", "", RebootController.NAME,
                    "The rolling reboot has stopped: " + round.getStatus() + ".")
                    .next("Fix this, then reboot the remaining machines, or clear this problem with this command.",
                            "osmia node reboot --cancel"));
        }
        if (round.getPostponed() > 1 && !window.schedule().isEmpty()) {
            problems.add(Problem.warning(REBOOT_POSTPONED, "cluster", "", RebootController.NAME,
                    "Machines were not rebooted in " + round.getPostponed() + " maintenance windows: "
                            + round.getStatus()
                            + ".")
                    .next("Fix the cause, or reboot them manually.", "osmia node reboot --all --plan"));
        }
        return problems;
    }
}
