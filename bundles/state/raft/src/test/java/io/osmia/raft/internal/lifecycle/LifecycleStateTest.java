package io.osmia.raft.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.raft.internal.lifecycle.LifecycleState.Phase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LifecycleStateTest {

    private static final Duration PAUSE = Duration.ofSeconds(4);

    private static LifecycleState in(Phase phase) {
        return new LifecycleState(phase, "before", PAUSE);
    }

    private static List<Phase> after(Phase phase) {
        LifecycleState before = in(phase);
        return Stream.of(Phase.values())
                .filter(next -> before.to(next, "after") != before)
                .toList();
    }

    @Test
    void eachPhaseIsFollowedByItsOwnAndNoOthers() {
        assertThat(after(Phase.OPENING)).containsExactly(Phase.OPEN, Phase.FAILED, Phase.STOPPED);
        assertThat(after(Phase.OPEN))
                .containsExactly(Phase.OPENING, Phase.OPEN, Phase.FAILED, Phase.REMOVED, Phase.STOPPED);
        assertThat(after(Phase.FAILED)).containsExactly(Phase.OPEN, Phase.FAILED, Phase.REMOVED, Phase.STOPPED);
        assertThat(after(Phase.REMOVED)).containsExactly(Phase.STOPPED);
        assertThat(after(Phase.STOPPED)).isEmpty();
    }

    @Test
    void onlyAClosedLogHasAReason() {
        assertThat(in(Phase.OPEN).to(Phase.FAILED, "disk full"))
                .isEqualTo(new LifecycleState(Phase.FAILED, "disk full", PAUSE));
        assertThat(in(Phase.FAILED).to(Phase.OPEN)).isEqualTo(new LifecycleState(Phase.OPEN, "", PAUSE));
    }

    @Test
    void thePauseGrowsWithEachAttemptInVainUntilThisManagerLeads() {
        LifecycleState state = LifecycleState.NEW.to(Phase.OPEN).to(Phase.FAILED, "disk full");
        List<Long> pauses = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            pauses.add(state.pause().toSeconds());
            state = state.to(Phase.FAILED, "disk full");
        }
        assertThat(pauses).containsExactly(1L, 2L, 4L, 8L, 16L, 30L, 30L);

        LifecycleState open = state.to(Phase.OPEN);
        assertThat(open.to(Phase.FAILED, "disk full").pause()).as("opened, but never led").hasSeconds(30);
        assertThat(open.to(Phase.OPEN).to(Phase.FAILED, "disk full").pause())
                .as("led")
                .hasSeconds(1);
    }

    @Test
    void theReasonOfAFailureIsItsInnermostCause() {
        IOException full = new IOException("disk full");
        assertThat(LifecycleState.reason(new IllegalStateException(new UncheckedIOException(full))))
                .isEqualTo("disk full");
        assertThat(LifecycleState.reason(new IllegalStateException())).isEqualTo("IllegalStateException");
    }
}
