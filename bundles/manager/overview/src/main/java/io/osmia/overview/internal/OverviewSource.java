package io.osmia.overview.internal;

import io.osmia.roles.Clock;
import io.osmia.roles.Membership;
import io.osmia.roles.Registration;
import io.osmia.store.Commit;
import io.osmia.store.View;
import io.osmia.wire.osmia.Concern;
import java.util.List;
import java.util.Set;

/** Feeds an {@link Overview} with the commits, and with the changes that no commit announces. */
final class OverviewSource implements FeedLoop.Source<Overview.Round> {

    private final Overview overview;
    private final Membership membership;
    private final Clock clock;
    private final List<Registration> watches;
    private volatile List<Concern> polled = List.of();

    /** @param wake causes a round */
    OverviewSource(Overview overview, Membership membership, PolledProblems polling, Clock clock, Runnable wake) {
        this.overview = overview;
        this.membership = membership;
        this.clock = clock;
        this.watches = List.of(membership.onChange(wake), polling.start(problems -> {
            if (!problems.equals(polled)) {
                polled = problems;
                wake.run();
            }
        }));
    }

    @Override
    public void apply(Commit commit) {
        overview.apply(commit, clock.now());
    }

    @Override
    public void restart(View view) {
        overview.restart(view);
    }

    @Override
    public Overview.Round round() {
        return overview.round(membership.members(), polled);
    }

    @Override
    public void retainLists(Set<TaskList.Key> used) {
        overview.retainLists(used);
    }

    @Override
    public void close() {
        watches.forEach(Registration::close);
    }
}
