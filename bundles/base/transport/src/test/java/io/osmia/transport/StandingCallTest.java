package io.osmia.transport;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.Status;
import io.osmia.transport.StandingCall.Pauses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class StandingCallTest {

    /** A call that ends at once, or never. */
    private static final class Scripted extends StandingCall.Call<String, String> {

        @Override
        protected void take(String message) {
            // the test ignores the messages
        }

        @Override
        protected void ended(Status why) {
            // nothing to do
        }
    }

    @Test
    void thePauseGrowsWhileNothingComes() {
        Pauses pauses = Pauses.doubling(Duration.ofSeconds(1), Duration.ofMinutes(1));
        List<Long> seconds = new ArrayList<>();
        for (int silent : List.of(0, 1, 2, 3, 6, 7, 1_000_000)) {
            seconds.add(pauses.after(silent, Status.UNIMPLEMENTED).toSeconds());
        }
        assertThat(seconds).containsExactly(1L, 1L, 2L, 4L, 32L, 60L, 60L);
    }

    @Test
    void aCallThatEndedIsMadeAgainAndOneThatSaidSomethingStartsTheCountAnew() throws Exception {
        Iterator<Boolean> speaks = List.of(false, false, true, false).iterator();
        BlockingQueue<String> pauses = new LinkedBlockingQueue<>();
        Pauses recorded = (silent, end) -> {
            pauses.add(silent + " " + end.getCode());
            return Duration.ZERO;
        };
        try (StandingCall standing = StandingCall.begin("test", recorded, () -> {
            Scripted call = new Scripted();
            if (speaks.hasNext()) {
                if (speaks.next()) {
                    call.onNext("something");
                    call.onCompleted();
                } else {
                    call.onError(Status.UNAVAILABLE.asException());
                }
            }
            return call;
        })) {
            assertThat(standing).isNotNull();
            List<String> seen = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                seen.add(pauses.poll(30, TimeUnit.SECONDS));
            }
            assertThat(seen).containsExactly("1 UNAVAILABLE", "2 UNAVAILABLE", "0 OK", "1 UNAVAILABLE");
        }
        assertThat(pauses).isEmpty();
    }
}
