package io.osmia.dashboard;

import io.osmia.roles.ApiUser;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The links and sessions of this manager. They are only in memory. Thread-safe. */
final class Sessions {

    static final Duration LINK_TIME = Duration.ofMinutes(1);
    static final Duration SESSION_TIME = Duration.ofHours(12);

    /** Limit of the sessions of one name, and of its links; a further one ends the oldest. */
    static final int MOST = 100;

    private final SecureRandom random = new SecureRandom();
    private final InstantSource clock;

    // both guarded by this; the oldest first. A link is a session that ends early unless it is opened.
    private final Map<String, Session> links = new LinkedHashMap<>();
    private final Map<String, Session> sessions = new LinkedHashMap<>();

    Sessions(InstantSource clock) {
        this.clock = clock;
    }

    /** The token of a new link. */
    synchronized String link(ApiUser caller) {
        return add(links, caller, "", LINK_TIME).cookie();
    }

    /** Uses up a link; empty if it is unknown, used or expired. */
    synchronized Optional<Session> open(String token, String browser) {
        return Optional.ofNullable(links.remove(token))
                .filter(this::isInTime)
                .map(link -> open(link.caller(), browser));
    }

    synchronized Session open(ApiUser user, String browser) {
        return add(sessions, user, browser, SESSION_TIME);
    }

    synchronized Optional<Session> find(String cookie, String key) {
        return Optional.ofNullable(sessions.get(cookie))
                .filter(this::isInTime)
                .filter(session -> isSameSecret(session.key(), key));
    }

    boolean isOpen(Session session) {
        return find(session.cookie(), session.key()).isPresent();
    }

    synchronized void end(Session session) {
        sessions.remove(session.cookie());
    }

    /** Each link opens another session, so the tabs of one browser may have several. */
    synchronized void signOut(String browser) {
        if (!browser.isEmpty()) {
            sessions.values().removeIf(session -> isSameSecret(session.browser(), browser));
        }
    }

    private static boolean isSameSecret(String known, String given) {
        return MessageDigest.isEqual(known.getBytes(StandardCharsets.UTF_8), given.getBytes(StandardCharsets.UTF_8));
    }

    private Session add(Map<String, Session> table, ApiUser caller, String browser, Duration time) {
        Session added = new Session(secret(), secret(), caller, browser, clock.instant().plus(time));
        table.values().removeIf(session -> !isInTime(session));
        List<Session> own = table.values().stream().filter(session -> session.name().equals(added.name())).toList();
        if (own.size() >= MOST) {
            table.remove(own.getFirst().cookie());
        }
        table.put(added.cookie(), added);
        return added;
    }

    private boolean isInTime(Session session) {
        return clock.instant().isBefore(session.end());
    }

    private String secret() {
        byte[] bytes = new byte[16];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
