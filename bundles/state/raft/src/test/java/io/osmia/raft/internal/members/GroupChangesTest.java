package io.osmia.raft.internal.members;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.protocol.exceptions.TransferLeadershipException;
import org.junit.jupiter.api.Test;

/** The error messages of failed changes of the raft group. */
class GroupChangesTest {

    private static String said(Throwable cause) {
        return GroupChanges.failed("the port for other managers", cause).getMessage();
    }

    /** Java's TimeoutException and InterruptedException have no message. */
    @Test
    void whoWaitedInVainSaysForWhatAndHowItEnded() {
        assertThat(said(new TimeoutException()))
                .isEqualTo("raft: the port for other managers: not done in time; it may still complete");
        assertThat(said(new InterruptedException()))
                .isEqualTo("raft: the port for other managers: interrupted while waiting");
    }

    @Test
    void theCauseIsNamedInItsWords() {
        assertThat(said(new TimeoutException("not leading within 10 s")))
                .isEqualTo("raft: the port for other managers: not leading within 10 s");
        assertThat(said(new ExecutionException(new IOException("address in use"))))
                .isEqualTo("raft: the port for other managers: address in use");
        assertThat(said(new IllegalStateException()))
                .isEqualTo("raft: the port for other managers: IllegalStateException");
    }

    @Test
    void aFailedHandoverAsksForAnotherAttempt() {
        assertThat(said(new TransferLeadershipException("TIMED_OUT(3s)")))
                .isEqualTo("raft: the leadership was not handed over; try again (TIMED_OUT(3s))");
    }
}
