package io.osmia.plugins.internal.follower;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.plugins.internal.follower.ClusterJars.Reached;
import io.osmia.plugins.internal.follower.NextStep.Forget;
import io.osmia.plugins.internal.follower.NextStep.Install;
import io.osmia.plugins.internal.follower.NextStep.Leave;
import io.osmia.plugins.internal.follower.NextStep.Reach;
import io.osmia.plugins.internal.follower.NextStep.Remove;
import io.osmia.wire.osmia.DesiredPlugin;
import io.osmia.wire.osmia.DesiredPlugin.Wish;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NextStepTest {

    private static final Optional<String> NONE = Optional.empty();
    private static final Optional<String> OLD = Optional.of("old jar");
    private static final Optional<String> NEW = Optional.of("new jar");
    private static final Optional<String> OWN = Optional.of("own jar");
    private static final Optional<String> SHIPPED = Optional.of("shipped jar");
    private static final Optional<Reached> NEVER = Optional.empty();
    private static final Optional<Reached> BEFORE = Optional.of(new Reached("first", "old jar"));

    private static final Optional<Reached> NOW = Optional.of(new Reached("second", "new jar"));

    private static DesiredPlugin wanted(Wish wish) {
        return DesiredPlugin.newBuilder().setWish(wish).setChange("second").setDigest("new jar").build();
    }

    private static NextStep next(Optional<String> active, Optional<String> own, Optional<Reached> reached) {
        return NextStep.of(wanted(Wish.INSTALLED), active, own, reached);
    }

    @Test
    void aNodeThatCameLaterOrWasAwayGetsTheJar() {
        assertThat(next(NONE, NONE, NEVER)).isEqualTo(new Install());
        assertThat(next(SHIPPED, NONE, NEVER)).isEqualTo(new Install());
        assertThat(next(OLD, OLD, BEFORE)).isEqualTo(new Install());
        assertThat(next(NEW, NEW, BEFORE)).isEqualTo(new Reach());
    }

    @Test
    void whatWasDecidedOnTheNodeAloneStays() {
        for (Optional<Reached> reached : List.of(NEVER, BEFORE, NOW)) {
            assertThat(next(OWN, OWN, reached)).isInstanceOf(Leave.class);
            assertThat(next(SHIPPED, OWN, reached)).as("one that is refused").isInstanceOf(Leave.class);
        }
        assertThat(next(NONE, NONE, NOW)).isInstanceOf(Leave.class);
        assertThat(next(NONE, NONE, BEFORE)).as("the next change").isEqualTo(new Install());
    }

    @Test
    void theNodeGivesBackOnlyWhatItHasFromTheCluster() {
        DesiredPlugin removed = wanted(Wish.REMOVED);
        assertThat(NextStep.of(removed, OLD, OLD, BEFORE)).isEqualTo(new Remove());
        assertThat(NextStep.of(removed, OWN, OWN, BEFORE)).isEqualTo(new Forget());
        assertThat(NextStep.of(removed, OWN, OWN, NEVER)).isEqualTo(new Forget());
        assertThat(NextStep.of(wanted(Wish.NONE), OLD, OLD, BEFORE)).isEqualTo(new Forget());
    }
}
