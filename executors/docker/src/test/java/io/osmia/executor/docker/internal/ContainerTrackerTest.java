package io.osmia.executor.docker.internal;

import static org.assertj.core.api.Assertions.assertThat;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.List;
import org.junit.jupiter.api.Test;

class ContainerTrackerTest {

    private static final Container FIRST = Container.created("first", "web", MissingNode.getInstance());
    private static final Container SECOND = Container.created("second", "web", MissingNode.getInstance());

    private final ContainerTracker tracker = new ContainerTracker();
    private final ContainerTracker.Entry entry = tracker.of("web");

    @Test
    void anAnswerIsCurrentUntilEventsMayHaveBeenLost() {
        entry.know(FIRST, tracker.now());
        tracker.changed("other");
        assertThat(tracker.current("web")).contains(FIRST);

        tracker.changedAll();

        assertThat(tracker.current("web")).isEmpty();
        assertThat(tracker.known("web")).contains(FIRST);
    }

    @Test
    void anEventDuringARequestOutdatesItsAnswerAlsoForAnUnknownContainer() {
        for (String name : List.of("web", "unknown")) {
            long asked = tracker.now();
            tracker.changed(name);

            tracker.of(name).know(FIRST, asked);

            assertThat(tracker.current(name)).isEmpty();
        }
    }

    @Test
    void aLateAnswerDoesNotReplaceANewerOne() {
        long asked = tracker.now();
        entry.know(SECOND, tracker.now());

        entry.know(FIRST, asked);

        assertThat(tracker.current("web")).contains(SECOND);
    }
}
