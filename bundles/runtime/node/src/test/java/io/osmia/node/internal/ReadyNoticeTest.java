package io.osmia.node.internal;

import static org.assertj.core.api.Assertions.assertThat;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The notice that a node in the foreground prints when it is ready. */
class ReadyNoticeTest {

    private final ReadyNotice notice = new ReadyNotice(Path.of("/s/osmia.sock"));

    @Test
    void aManagerIsReadyWhenItServesAndHasASession() {
        assertThat(notice.text(true)).isEmpty();
        notice.hasSession();
        assertThat(notice.text(true)).isEmpty();
        notice.serves();
        assertThat(notice.text(true)).contains(
                "ready, and accepts commands on /s/osmia.sock; try 'osmia --socket \"/s/osmia.sock\" node ls'");
    }

    @Test
    void aWorkerNeedsNoSocket() {
        notice.hasSession();
        assertThat(notice.text(false)).get().asString().startsWith("ready, and accepts tasks");
    }

    @Test
    void itIsToldOnce() {
        notice.hasSession();
        assertThat(notice.text(false)).isPresent();
        notice.serves();
        assertThat(notice.text(true)).isEmpty();
    }
}
