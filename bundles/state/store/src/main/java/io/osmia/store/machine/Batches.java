package io.osmia.store.machine;

import io.osmia.store.StoreException;
import io.osmia.store.StoreException.Reason;
import io.osmia.store.Tx;
import io.osmia.store.internal.Draft;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Groups many small changes into few transactions (rule 1.2.3). */
public final class Batches {

    public static final int MAX_CHANGES = 200;
    private static final int MAX_BYTES = 1_179_648;
    /** Most transactions of a batch that wait for their commit. More would only delay other writers. */
    private static final int MOST_AHEAD = 8;

    private final List<Consumer<Tx>> steps;
    private final List<@Nullable StoreException> refusals;

    private Batches(List<Consumer<Tx>> steps) {
        this.steps = steps;
        this.refusals = new ArrayList<>(Collections.nCopies(steps.size(), null));
    }

    /**
     * Runs the steps in order. While transactions wait for their commit, the next ones are filled.
     *
     * @param submit starts one transaction, as {@code Store.submit} does: its body has run when the call returns, unless the
     *     transaction is refused
     * @return for each step its refusal, or null; when a transaction fails, its steps and all later ones get its
     *     exception
     */
    public static List<@Nullable StoreException> run(
            List<Consumer<Tx>> steps, Function<Function<Tx, Integer>, CompletableFuture<Integer>> submit) {
        Batches batch = new Batches(List.copyOf(steps));
        Queue<Part> sent = new ArrayDeque<>();
        long ahead = 0;
        int next = 0;
        while (next < steps.size() || !sent.isEmpty()) {
            if (next < steps.size() && sent.size() < MOST_AHEAD && ahead < MAX_BYTES) {
                Part part = batch.send(next, submit);
                sent.add(part);
                ahead += part.bytes();
                next = part.last() ? steps.size() : part.end();
            } else {
                Part oldest = sent.remove();
                ahead -= oldest.bytes();
                try {
                    Answers.await(oldest.answer());
                } catch (StoreException lost) {
                    Collections.fill(batch.refusals.subList(oldest.from(), steps.size()), lost);
                    return batch.refusals;
                }
            }
        }
        return batch.refusals;
    }

    /** Steps {@code from} to {@code end} in a transaction that was started. */
    private record Part(int from, int end, long bytes, CompletableFuture<Integer> answer) {

        /** Whether the transaction is known to have failed, so that no further one may be sent. */
        boolean last() {
            return end == from || answer.isCompletedExceptionally();
        }
    }

    private Part send(int from, Function<Function<Tx, Integer>, CompletableFuture<Integer>> submit) {
        AtomicInteger end = new AtomicInteger(from);
        AtomicInteger bytes = new AtomicInteger();
        CompletableFuture<Integer> answer = submit.apply(tx -> {
            end.set(fill((Draft) tx, from));
            bytes.set(((Draft) tx).size());
            return end.get();
        });
        return new Part(from, end.get(), bytes.get(), answer);
    }

    /** Runs steps until the transaction is full. Returns the index of the first step for the next transaction. */
    private int fill(Draft tx, int from) {
        int next = from;
        while (next < steps.size() && tx.changeCount() < MAX_CHANGES && tx.size() < MAX_BYTES) {
            Draft.Savepoint before = tx.savepoint();
            boolean first = tx.changeCount() == 0;
            StoreException refusal = attempt(tx, steps.get(next));
            if (refusal == null && tx.size() > StoreMachine.MAX_TRANSACTION_BYTES) {
                if (!first) {
                    tx.rollback(before);
                    return next;
                }
                refusal = new StoreException(Reason.TOO_LARGE);
            }
            if (refusal != null) {
                tx.rollback(before);
            }
            refusals.set(next, refusal);
            next++;
        }
        return next;
    }

    private static @Nullable StoreException attempt(Draft tx, Consumer<Tx> step) {
        try {
            step.accept(tx);
            return null;
        } catch (StoreException refusal) {
            return refusal;
        }
    }
}
