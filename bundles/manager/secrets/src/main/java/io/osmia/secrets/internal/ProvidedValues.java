package io.osmia.secrets.internal;

import com.google.protobuf.ByteString;
import io.osmia.api.notification.Problem;
import io.osmia.api.secrets.SecretAnswer;
import io.osmia.api.secrets.SecretRequest;
import io.osmia.model.ProvidedSecrets;
import io.osmia.roles.Clock;
import io.osmia.roles.Registration;
import io.osmia.secrets.DriverException;
import io.osmia.secrets.SecretValue;
import io.osmia.secrets.SecretValues;
import io.osmia.secrets.internal.WatchedValue.Watcher;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks providers for the values that tasks need, each on a virtual thread of its own (rule 9.5.5). Thread-safe. */
final class ProvidedValues implements SecretValues, AutoCloseable {

    /** The providers. */
    interface Source {
        /** Empty if the request has no task, and the provider has a value for each task. */
        Optional<SecretAnswer> ask(SecretRequest request) throws DriverException, InterruptedException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(ProvidedValues.class);
    /** A value outlasts its tasks, so that their replacements can start while the provider is away. */
    private static final Duration LINGER = Duration.ofMinutes(1);
    /** Least time between two calls for a value, however often the provider announces one. */
    private static final Duration GAP = Duration.ofMillis(100);

    private final Source providers;
    private final Store store;
    private final Clock clock;
    private final BiConsumer<WatchedValue, ByteString> changing;
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("secret-value").factory());
    /** By the id under which nodes get them. Changed only under the lock of this. */
    private final Map<String, WatchedValue> values = new ConcurrentHashMap<>();

    /** @param changing gets each new renewable value before the tasks do */
    ProvidedValues(Source providers, Store store, Clock clock, BiConsumer<WatchedValue, ByteString> changing) {
        this.providers = providers;
        this.store = store;
        this.clock = clock;
        this.changing = changing;
    }

    @Override
    public Registration watch(Secret secret, Task task, Consumer<SecretValue> listener) {
        Watcher watcher = new Watcher(task, listener);
        add(secret, null, watcher);
        return () -> remove(secret, watcher);
    }

    private static String id(Secret secret, @Nullable Task task) {
        return task == null ? secret.getId() : ProvidedSecrets.ownId(secret.getId(), task.getId());
    }

    private synchronized void add(Secret secret, @Nullable Task task, Watcher watcher) {
        if (values.get(id(secret, task)) instanceof WatchedValue known) {
            known.add(watcher);
        } else if (!threads.isShutdown()) {
            WatchedValue value = new WatchedValue(secret, task);
            values.put(id(secret, task), value);
            value.add(watcher);
            threads.execute(() -> follow(value));
        }
    }

    private synchronized void remove(Secret secret, Watcher watcher) {
        Stream.of(id(secret, null), id(secret, watcher.task)).flatMap(id -> Stream.ofNullable(values.get(id)))
                .forEach(value -> value.remove(watcher));
    }

    /** Asks again for the values of the secret with this name. */
    void announce(String name) {
        values.values().stream().filter(value -> value.name().equals(name)).forEach(WatchedValue::announce);
    }

    /** Asks again for the shared values, since their provider may have been replaced. */
    void providersChanged() {
        values.values().stream().filter(value -> value.task == null).forEach(WatchedValue::announce);
    }

    /** One problem for each secret that its provider has not given for that time. */
    List<Problem> problems(Duration lasting) {
        Map<String, Problem> bySecret = new TreeMap<>();
        values.values().forEach(
                value -> value.problem(lasting, clock.now()).ifPresent(problem -> bySecret.put(problem.id(), problem)));
        return List.copyOf(bySecret.values());
    }

    private void follow(WatchedValue value) {
        try {
            int failures = 0;
            while (ask(value).orElse(null) instanceof SecretAnswer answer) {
                failures = answer.reason().isPresent() ? failures + 1 : 0;
                if (!take(value, answer) || !awaitRenewal(value, RenewalTimes.after(answer, failures, clock.now()))) {
                    return;
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            if (!threads.isShutdown()) {
                LOG.error("secret {}: the leader has stopped fetching new values from its provider after an"
                        + " unexpected error", value.secret.getId(), e);
                value.failed("the leader has failed; see its log");
                forget(value);
            }
        }
    }

    /** Empty if the provider has a value for each task; these values have then replaced the shared one. */
    private Optional<SecretAnswer> ask(WatchedValue value) throws InterruptedException {
        // The labels may have changed.
        Secret secret = Objects.requireNonNullElse(store.view().get(Table.SECRETS, value.secret.getId()), value.secret);
        SecretRequest request = SecretRequests.of(secret.getSpec(), value.task);
        try {
            Optional<SecretAnswer> answer = providers.ask(request);
            if (answer.isEmpty()) {
                split(value);
            }
            return answer;
        } catch (DriverException e) {
            return Optional.of(SecretAnswer.unavailable(e.getMessage()));
        }
    }

    private synchronized void split(WatchedValue shared) {
        forget(shared);
        shared.watchers().forEach(watcher -> add(shared.secret, watcher.task, watcher));
    }

    /** False if the answer is final: a value for one task without any time. */
    private boolean take(WatchedValue value, SecretAnswer answer) {
        if (answer.reason().isPresent()) {
            value.failed(answer.reason().orElseThrow());
            return true;
        }
        boolean shared = value.task == null;
        boolean renewable =
                shared || answer.renewal().isPresent() || answer.expiry().isPresent() || !value.data().isEmpty();
        ByteString data = ByteString.copyFrom(answer.value());
        if (renewable && !data.equals(value.data())) {
            changing.accept(value, data);
        }
        value.found(new SecretValue.Present(data, shared || answer.isReusable(), renewable),
                answer.expiry().orElse(null));
        if (!renewable) {
            forget(value);
        }
        return renewable;
    }

    /** False if no task needs the value any more. */
    private boolean awaitRenewal(WatchedValue value, Duration pause) throws InterruptedException {
        long due = System.nanoTime() + pause.toNanos();
        Thread.sleep(GAP);
        while (true) {
            boolean announced = value.awaitAnnouncement(Math.min(due - System.nanoTime(), LINGER.toNanos()));
            if (forgetIfUnused(value)) {
                return false;
            }
            if (announced || System.nanoTime() - due >= 0) {
                return true;
            }
        }
    }

    private synchronized boolean forgetIfUnused(WatchedValue value) {
        boolean mayReturn = value.task == null && store.view().get(Table.SECRETS, value.secret.getId()) != null;
        boolean unused = value.isUnusedFor(mayReturn ? LINGER : Duration.ZERO);
        if (unused) {
            forget(value);
        }
        return unused;
    }

    private synchronized void forget(WatchedValue value) {
        values.remove(id(value.secret, value.task), value);
    }

    @Override
    public synchronized void close() {
        threads.shutdownNow();
    }
}
