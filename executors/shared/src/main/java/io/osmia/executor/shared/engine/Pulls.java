package io.osmia.executor.shared.engine;

import io.osmia.api.executor.ExecutorException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pulls images. Tasks that need the same image with the same credentials at the same time share one pull, and its
 * result is reused for a short time. A pull ends when nobody waits for it any more.
 */
public final class Pulls {

    private static final Logger LOG = LoggerFactory.getLogger(Pulls.class);

    /** How long a registry may take for its first answer, if the machine has the image already. */
    private static final Duration FIRST_ANSWER = Duration.ofSeconds(10);

    private final Puller puller;
    private final Duration silence;
    private final Duration afterSuccess;
    private final Function<Failure, Duration> afterFailure;
    private final Map<Key, Pull> pulls = new ConcurrentHashMap<>();

    /**
     * @param silence time without progress after which a pull is given up
     * @param afterSuccess how long a successful pull is reused
     * @param afterFailure how long a failure is
     */
    public Pulls(Puller puller, Duration silence, Duration afterSuccess, Function<Failure, Duration> afterFailure) {
        this.puller = puller;
        this.silence = silence;
        this.afterSuccess = afterSuccess;
        this.afterFailure = afterFailure;
    }

    /** Sends one request to the engine, on a virtual thread. An exception reaches all who wait, and is not reused. */
    public interface Puller {
        Optional<Failure> pull(String image, Map<String, String> headers, Progress progress)
                throws ExecutorException, InterruptedException;
    }

    /** What a request reports while it runs. */
    public interface Progress {
        /** The registry has sent something. */
        void made();

        /** Sets what ends the request, in addition to an interrupt. */
        void onCancel(Runnable abort);
    }

    public interface LocalImage {
        boolean exists() throws ExecutorException, InterruptedException;
    }

    private record Key(String image, String registryAuth) {
        @Override
        public String toString() {
            return image; // never show the credentials
        }
    }

    /**
     * Why an image could not be pulled.
     *
     * @param temporary whether the engine or the connection failed, so that the image itself may be fine
     */
    public record Failure(String why, boolean temporary) {}

    /**
     * Pulls an image.
     *
     * @param local asked if the registry is silent at first; with a local image the wait ends then
     * @return why it could not be pulled; empty on success
     */
    public Optional<Failure> pull(String image, String registryAuth, LocalImage local)
            throws ExecutorException, InterruptedException {
        pulls.values().removeIf(Pull::stale);
        Pull pull = pulls.compute(new Key(image, registryAuth), (key, running) -> {
            Pull shared = running == null || running.stale() ? new Pull(key) : running;
            shared.waiting++;
            return shared;
        });
        try {
            return pull.result(local);
        } finally {
            pulls.computeIfPresent(pull.key, (key, running) -> {
                if (running == pull && --pull.waiting == 0 && !pull.done.isDone()) {
                    pull.cancel();
                    return null;
                }
                return running;
            });
        }
    }

    private final class Pull implements Progress {

        private final Key key;
        private final CompletableFuture<Optional<Failure>> done = new CompletableFuture<>();
        private final Thread thread;
        /** Guarded by the map's entry. */
        private int waiting;

        private volatile long progress = System.nanoTime();
        private volatile boolean answered;
        private volatile Runnable abort = () -> {};

        Pull(Key key) {
            this.key = key;
            this.thread = Thread.ofVirtual().name("image-pull").start(this::run);
        }

        @Override
        public void made() {
            answered = true;
            progress = System.nanoTime();
        }

        @Override
        public void onCancel(Runnable action) {
            abort = action;
        }

        boolean stale() {
            return done.isDone() && (done.isCompletedExceptionally()
                    || quietFor(done.join().map(afterFailure).orElse(afterSuccess)));
        }

        private boolean quietFor(Duration time) {
            return System.nanoTime() - progress >= time.toNanos();
        }

        private void run() {
            Map<String, String> headers =
                    key.registryAuth().isEmpty() ? Map.of() : Map.of("X-Registry-Auth", key.registryAuth());
            try {
                end(puller.pull(key.image(), headers, this));
            } catch (ExecutorException | InterruptedException | RuntimeException e) {
                done.completeExceptionally(e);
            }
        }

        /** Logs a failure, because it is not reported otherwise when an older copy of the image exists. */
        private void end(Optional<Failure> failure) {
            made();
            if (done.complete(failure) && failure.isPresent() && pulls.get(key) == this) {
                LOG.warn("image {} cannot be pulled: {}", key, failure.get().why());
            }
        }

        /** Checks every second whether there was progress. */
        Optional<Failure> result(LocalImage local) throws ExecutorException, InterruptedException {
            boolean asked = false;
            while (true) {
                try {
                    return done.get(1, TimeUnit.SECONDS);
                } catch (TimeoutException e) {
                    if (!answered && !asked && quietFor(FIRST_ANSWER)) {
                        asked = true;
                        if (local.exists()) {
                            LOG.warn("image {}: its registry does not answer, so the local image is used", key);
                            return Optional.of(new Failure("its registry does not answer", true));
                        }
                    }
                    if (quietFor(silence)) {
                        end(Optional.of(new Failure("no progress within " + silence.toSeconds() + " s", true)));
                        cancel();
                    }
                } catch (ExecutionException e) {
                    throw e.getCause() instanceof ExecutorException known ? known
                            : new ExecutorException("image " + key + " cannot be pulled: " + e.getCause(), true, e);
                }
            }
        }

        private void cancel() {
            thread.interrupt();
            abort.run();
        }
    }
}
