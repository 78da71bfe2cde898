package io.osmia.ca.internal.server;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends signing requests to external CAs, several in parallel, each on a thread that may block. */
final class ExternalSigning implements Signing.ExternalSigner, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ExternalSigning.class);
    private static final int AT_ONCE = 16;

    private final String clusterId;
    private final Cfssl cfssl;
    private final Consumer<Runnable> loop;
    private final Semaphore slots = new Semaphore(AT_ONCE);
    private final ExecutorService waiting = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("external-ca-", 0).factory());

    /**
     * @param cfssl closed together with this object
     * @param loop runs the follow-up on the thread of the loop that made the request
     */
    ExternalSigning(String clusterId, Cfssl cfssl, Consumer<Runnable> loop) {
        this.clusterId = clusterId;
        this.cfssl = cfssl;
        this.loop = loop;
    }

    @Override
    public void sign(Authority authority, SigningOrder order, Consumer<IssuanceOutcome> outcome) {
        waiting.execute(() -> {
            IssuanceOutcome came = ask(authority, order);
            loop.accept(() -> outcome.accept(came));
        });
    }

    private IssuanceOutcome ask(Authority authority, SigningOrder order) {
        try {
            slots.acquire();
            try {
                return authority.signExternally(order, clusterId, cfssl);
            } finally {
                slots.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new IssuanceOutcome.Later("this manager is no longer the leader");
        } catch (RuntimeException e) {
            // An outcome is needed in any case, otherwise the node would wait for ever.
            LOG.error("node {}: asking an external CA failed", order.nodeId(), e);
            return new IssuanceOutcome.Later("asking an external CA failed: " + e);
        }
    }

    @Override
    public void close() {
        waiting.shutdownNow();
        cfssl.close();
    }
}
