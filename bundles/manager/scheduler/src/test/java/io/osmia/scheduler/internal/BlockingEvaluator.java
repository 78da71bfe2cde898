package io.osmia.scheduler.internal;

import io.osmia.api.scheduling.ConstraintEvaluator;
import io.osmia.api.scheduling.ConstraintEvaluator.Operator;
import io.osmia.api.scheduling.NodePredicate;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Owns the key {@code colour}, and returns from a call only when its thread is interrupted. */
final class BlockingEvaluator implements ConstraintEvaluator {

    final AtomicInteger blockedCalls = new AtomicInteger();
    private final boolean inCompile;

    /** @param inCompile true to block while compiling a constraint, false to block while testing a node */
    BlockingEvaluator(boolean inCompile) {
        this.inCompile = inCompile;
    }

    @Override
    public Set<String> keys() {
        return Set.of("colour");
    }

    @Override
    public NodePredicate compile(String key, Operator operator, String value) {
        if (inCompile) {
            block();
        }
        return node -> block();
    }

    private boolean block() {
        blockedCalls.incrementAndGet();
        try {
            return new CountDownLatch(1).await(1, TimeUnit.MINUTES);
        } catch (InterruptedException e) {
            return true;
        }
    }
}
