package io.osmia.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.roles.ApiUser;
import io.osmia.wire.ClientRole;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SessionsTest {

    private Instant now = Instant.ofEpochSecond(1_800_000_000L);
    private final Sessions sessions = new Sessions(() -> now);

    @Test
    void aLinkIsValidOnceAndForAMinute() {
        String early = sessions.link(ApiUser.LOCAL);
        String late = sessions.link(ApiUser.LOCAL);
        now = now.plusSeconds(59);
        assertThat(sessions.open(early, "")).isPresent();
        assertThat(sessions.open(early, "")).isEmpty();
        now = now.plusSeconds(1);
        assertThat(sessions.open(late, "")).isEmpty();
    }

    @Test
    void aSessionEndsAfterTwelveHours() {
        Session session = open(ApiUser.LOCAL);
        now = now.plus(Duration.ofHours(12)).minusSeconds(1);
        assertThat(sessions.isOpen(session)).isTrue();
        now = now.plusSeconds(1);
        assertThat(sessions.isOpen(session)).isFalse();
    }

    @Test
    void tooManySessionsEndOnlyTheOldestOfTheSameName() {
        ApiUser vera = new ApiUser.Named("vera", ClientRole.VIEWER, "tls", "");
        Session other = open(ApiUser.LOCAL);
        List<Session> own = Stream.generate(() -> open(vera)).limit(Sessions.MOST + 1).toList();
        assertThat(sessions.isOpen(other)).isTrue();
        assertThat(own.stream().filter(session -> !sessions.isOpen(session))).containsExactly(own.getFirst());
    }

    @Test
    void signingOutEndsAllSessionsOfOneBrowser() {
        List<Session> all =
                Stream.of("mine", "mine", "other", "").map(browser -> sessions.open(ApiUser.LOCAL, browser)).toList();
        sessions.signOut("mine");
        sessions.signOut("");
        assertThat(all).map(sessions::isOpen).containsExactly(false, false, true, true);
    }

    private Session open(ApiUser user) {
        return sessions.open(sessions.link(user), "").orElseThrow();
    }
}
