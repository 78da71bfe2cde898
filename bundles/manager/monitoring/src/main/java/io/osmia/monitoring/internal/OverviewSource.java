package io.osmia.monitoring.internal;

import io.osmia.roles.Clock;
import io.osmia.roles.Membership;
import io.osmia.roles.Registration;
import io.osmia.store.Commit;
import io.osmia.store.View;
import io.osmia.wire.osmia.Concern;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Feeds an {@link Overview} with the commits, and with the changes that no commit announces. */
final class OverviewSource implements FeedLoop.Source<Overview.Round> {

    private final Overview overview;
    private final Membership membership;
    private final Clock clock;
    private final Supplier<Map<String, List<Concern>>> reported;
    private final Registration watch;
    private final ProblemLog log = new ProblemLog();
    private final BooleanSupplier leads;

    /** @param wake causes a round */
    OverviewSource(Overview overview, Membership membership, Supplier<Map<String, List<Concern>>> reported, Clock clock,
            BooleanSupplier leads, Runnable wake) {
        this.leads = leads;
        this.overview = overview;
        this.membership = membership;
        this.clock = clock;
        this.reported = reported;
        this.watch = membership.onChange(wake);
    }

    @Override
    public void apply(Commit commit) {
        overview.apply(commit, clock.now());
        if (leads.getAsBoolean()) {
            log.failures(commit, clock.now());
        }
    }

    @Override
    public void restart(View view) {
        overview.restart(view);
    }

    @Override
    public Overview.Round round() {
        Map<String, List<Concern>> reports = membership.logFailure()
                .map(reason -> Map.of("raft",
                        List.of(ProblemMessages.of(ProblemRules.ofLog(reason)).toBuilder().setSource("raft").build())))
                .orElseGet(reported);
        return overview.round(membership.members(), membership.isLeaderStalled(), reports, clock.now());
    }

    @Override
    public void retainLists(Set<TaskList.Key> used) {
        overview.retainLists(used);
    }

    @Override
    public void close() {
        watch.close();
    }
}
