package io.osmia.secrets.internal;

import com.google.protobuf.ByteString;
import io.osmia.api.notification.Problem;
import io.osmia.secrets.SecretValue;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last answer for a secret, and the tasks that follow it. Thread-safe. */
final class WatchedValue {

    /** Problem: a secret's provider returns no value. */
    private static final String SECRET_UNAVAILABLE = "secret-unavailable";

    /** A task that follows a value. */
    static final class Watcher {
        final Task task;
        final Consumer<SecretValue> listener;

        Watcher(Task task, Consumer<SecretValue> listener) {
            this.task = task;
            this.listener = listener;
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(WatchedValue.class);

    final Secret secret;
    /** Null if the value is the same for all tasks. */
    final @Nullable Task task;
    private final Semaphore announced = new Semaphore(0);

    // the following are guarded by this
    private final Set<Watcher> watchers = new LinkedHashSet<>();
    private @Nullable SecretValue last;
    private @Nullable Instant expiry;
    private String trouble = "";
    private long troubleBegan;
    private long lastLeft;

    WatchedValue(Secret secret, @Nullable Task task) {
        this.secret = secret;
        this.task = task;
    }

    String name() {
        return secret.getSpec().getAnnotations().getName();
    }

    synchronized void add(Watcher watcher) {
        watchers.add(watcher);
        if (last != null) {
            watcher.listener.accept(last);
        }
    }

    synchronized void remove(Watcher watcher) {
        watchers.remove(watcher);
        lastLeft = System.nanoTime();
    }

    synchronized List<Watcher> watchers() {
        return List.copyOf(watchers);
    }

    synchronized boolean isUnusedFor(Duration time) {
        return watchers.isEmpty() && System.nanoTime() - lastLeft >= time.toNanos();
    }

    /** The last value; without bytes if there was none. */
    synchronized ByteString data() {
        return last instanceof SecretValue.Present present ? present.data() : ByteString.EMPTY;
    }

    synchronized void found(SecretValue.Present value, @Nullable Instant end) {
        if (!trouble.isEmpty() || (last != null && !last.equals(value))) {
            LOG.info("secret {} ({}) has a current value from its provider", name(), secret.getId());
        }
        trouble = "";
        expiry = end;
        publish(value);
    }

    /** The provider has given no value. The last one stays. */
    synchronized void failed(String reason) {
        String shown = Reasons.shown(reason, data());
        String former = trouble;
        if (data().isEmpty()) {
            trouble = "has no value, so new tasks wait: " + shown;
            publish(new SecretValue.Missing(shown));
        } else {
            trouble = "is not renewed, and tasks keep its last value"
                    + (expiry == null ? "" : ", which is valid until " + expiry.truncatedTo(ChronoUnit.SECONDS)) + ": "
                    + shown;
        }
        if (former.isEmpty()) {
            troubleBegan = System.nanoTime();
            LOG.warn("secret {} ({}) {}", name(), secret.getId(), trouble);
        }
    }

    /** Critical from a day before the value expires. */
    synchronized Optional<Problem> problem(Duration lasting, Instant now) {
        if (trouble.isEmpty() || watchers.isEmpty() || System.nanoTime() - troubleBegan < lasting.toNanos()) {
            return Optional.empty();
        }
        String cause = "The secret " + trouble;
        Problem problem = expiry != null && expiry.isBefore(now.plus(Duration.ofDays(1)))
                ? Problem.critical(SECRET_UNAVAILABLE, "secret", secret.getId(), name(), cause)
                : Problem.warning(SECRET_UNAVAILABLE, "secret", secret.getId(), name(), cause);
        return Optional.of(problem.next(
                "Check the provider " + secret.getSpec().getDriver().getName() + " and the options of the secret.",
                "osmia secret inspect " + name()));
    }

    private void publish(SecretValue value) {
        if (!value.equals(last)) {
            last = value;
            watchers.forEach(watcher -> watcher.listener.accept(value));
        }
    }

    /** Ends the present or the next {@link #awaitAnnouncement}. */
    void announce() {
        if (announced.availablePermits() == 0) {
            announced.release();
        }
    }

    boolean awaitAnnouncement(long nanos) throws InterruptedException {
        return announced.tryAcquire(nanos, TimeUnit.NANOSECONDS);
    }
}
