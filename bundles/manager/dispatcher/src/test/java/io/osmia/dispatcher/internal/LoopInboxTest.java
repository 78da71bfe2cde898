package io.osmia.dispatcher.internal;

import static org.assertj.core.api.Assertions.assertThat;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoopInboxTest {

    @Test
    void nothingComesInBehindTheLastMessage() {
        List<String> ran = new ArrayList<>();
        LoopInbox inbox = new LoopInbox("test", Runnable::run);
        assertThat(inbox.post(() -> ran.add("call"))).isTrue();
        inbox.close(() -> ran.add("last"));
        assertThat(inbox.post(() -> ran.add("late"))).isFalse();
        assertThat(ran).containsExactly("call", "last");
    }
}
