package io.osmia.plugins.internal.framework;

import io.osmia.plugins.internal.framework.TimeLimit.Failure;
import io.osmia.plugins.internal.jar.PluginKind;
import io.osmia.roles.PluginTrials;
import io.osmia.wire.osmia.PluginImpact.Policy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The trials of one change of a jar, for all of its kinds. */
final class ChangeTrial implements AutoCloseable {
    /** Takes a dry run back as if it had failed. */
    private static final Failure DRY_RUN_OVER = new Failure("the dry run is over", false);

    private final TrialReport report;
    private final List<PluginTrials> sources;

    /** These need the hand-over. The others take a candidate that runs unseen beside the former version. */
    private final List<PluginTrials.Trial> ofExecutor = new ArrayList<>();
    private final List<PluginTrials.Trial> ofOthers = new ArrayList<>();

    /** @param kinds those of the former version and of the candidate */
    ChangeTrial(List<PluginTrials> sources, List<PluginKind> kinds, long former, TrialReport report) {
        this.report = report;
        this.sources = report.policy() == Policy.IGNORE ? List.of() : sources;
        for (PluginTrials source : this.sources) {
            if (kinds.stream().map(PluginKind::serviceType).anyMatch(source::covers)) {
                source.begin(former)
                        .ifPresent((source.covers(PluginKind.EXECUTOR.serviceType()) ? ofExecutor : ofOthers)::add);
            }
        }
    }

    static boolean isReal(Failure failure) {
        return !failure.equals(DRY_RUN_OVER);
    }

    boolean isDryRun() {
        return report.isDryRun();
    }

    boolean needsHandOver() {
        return !ofExecutor.isEmpty();
    }

    boolean needsStart() {
        return !ofOthers.isEmpty();
    }

    void withhold() {
        ofOthers.forEach(PluginTrials.Trial::withhold);
    }

    /** Why the installed candidate is refused for its declarations. */
    Optional<Failure> beforeStart(long candidate) {
        sources.forEach(source -> report.add(source.beforeStart(candidate)));
        return refusal(List.of(), candidate);
    }

    /** Why the started candidate is refused, apart from its executor. */
    Optional<Failure> afterStart(long candidate) {
        return refusal(ofOthers, candidate);
    }

    /** The last question before the candidate is put to use. */
    Optional<Failure> beforeUse(long candidate) {
        return refusal(ofExecutor, candidate)
                .or(() -> report.isDryRun() ? Optional.of(DRY_RUN_OVER) : Optional.empty());
    }

    private Optional<Failure> refusal(List<PluginTrials.Trial> trials, long candidate) {
        trials.forEach(trial -> report.add(trial.impacts(candidate)));
        return report.refusal().map(why -> new Failure(why, false));
    }

    @Override
    public void close() {
        ofOthers.forEach(PluginTrials.Trial::close);
        ofExecutor.forEach(PluginTrials.Trial::close);
    }
}
