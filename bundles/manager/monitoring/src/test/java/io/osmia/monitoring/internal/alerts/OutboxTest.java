package io.osmia.monitoring.internal.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.osmia.Concern;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OutboxTest {

    private final Outbox outbox = new Outbox(Duration.ZERO, false, Map.of());

    @Test
    void aLowDiskThatGetsFullIsResolvedOnlyWithThat() {
        assertThat(ended(0, "disk-low")).isEmpty();
        assertThat(ended(1, "disk-full")).isEmpty();
        assertThat(ended(2, "disk-full")).isEmpty();
        assertThat(ended(3)).isEmpty();
        assertThat(ended(4)).containsExactlyInAnyOrder("disk-low", "disk-full");
    }

    private List<String> ended(int minute, String... codes) {
        List<Concern> present = Stream.of(codes)
                .map(code -> Concern.newBuilder().setCode(code).setKey(code + "/a").setId("a").build()).toList();
        Outbox.News news = outbox.news(present, Instant.EPOCH.plus(Duration.ofMinutes(minute)));
        outbox.delivered(news);
        return news.ended().stream().map(Concern::getCode).toList();
    }
}
