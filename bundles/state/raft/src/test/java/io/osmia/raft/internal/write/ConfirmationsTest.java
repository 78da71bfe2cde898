package io.osmia.raft.internal.write;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ConfirmationsTest {

    private static final long TERM = 7;

    private Supplier<CompletableFuture<Long>> majority = () -> CompletableFuture.completedFuture(TERM);
    private long leads = TERM;
    private final ArrayDeque<Runnable> later = new ArrayDeque<>();
    private final Confirmations confirmations = confirmations(Duration.ofDays(1));

    private Confirmations confirmations(Duration patience) {
        return new Confirmations(() -> majority.get(), term -> term == leads, patience, later::add);
    }

    @Test
    void aQuestionThatCannotBeAskedIsAskedAgain() {
        majority = () -> {
            throw new IllegalStateException("no such address");
        };
        CompletableFuture<Void> asked = confirmations.leading(TERM);
        assertThat(asked).isNotDone();
        majority = () -> CompletableFuture.completedFuture(TERM);
        later.remove().run();
        assertThat(asked).isCompleted();
        assertThat(later).isEmpty();
    }

    /** Happens when a member is busy for longer than the time limit of a poll, while another member joins. */
    @Test
    void thatTooFewAnswerIsNoNo() {
        majority = () -> CompletableFuture.failedFuture(new IOException("too few members answer"));
        CompletableFuture<Void> asked = confirmations.leading(TERM);
        later.remove().run();
        assertThat(asked).isNotDone();
        majority = () -> CompletableFuture.completedFuture(TERM);
        later.remove().run();
        assertThat(asked).isCompleted();
    }

    @Test
    void whoDoesNotLeadAnyMoreIsNotAskedFor() {
        majority = () -> CompletableFuture.failedFuture(new IOException("too few members answer"));
        CompletableFuture<Void> asked = confirmations.leading(TERM);
        leads = TERM + 1;
        later.remove().run();
        assertThat(asked).isCompletedExceptionally();
        assertThat(later).isEmpty();
    }

    @Test
    void aNewerTermIsANo() {
        majority = () -> CompletableFuture.completedFuture(TERM + 1);
        assertThat(confirmations.leading(TERM)).isCompletedExceptionally();
    }

    @Test
    void patienceEnds() {
        majority = () -> CompletableFuture.failedFuture(new IOException("too few members answer"));
        assertThat(confirmations(Duration.ZERO).leading(TERM)).isCompletedExceptionally();
    }

    /** Happens in a single-manager cluster under continuous reads. */
    @Test
    void howManyAskMeanwhileDoesNotMatter() {
        int many = 200_000;
        List<CompletableFuture<Void>> meanwhile = new ArrayList<>();
        majority = () -> {
            if (meanwhile.size() < many) {
                meanwhile.add(confirmations.leading(TERM));
            }
            return CompletableFuture.completedFuture(TERM);
        };
        assertThat(confirmations.leading(TERM)).isCompleted();
        assertThat(meanwhile).hasSize(many).allMatch(asked -> asked.isDone() && !asked.isCompletedExceptionally());
    }

    /** A caller that gets a confirmation may wait for the next confirmation on the same thread. */
    @Test
    void theNextQuestionIsOutBeforeAnAnswerIsGiven() {
        List<CompletableFuture<Long>> questions = new ArrayList<>();
        majority = () -> {
            questions.add(new CompletableFuture<>());
            return questions.getLast();
        };
        CompletableFuture<Integer> asked = confirmations.leading(TERM).thenApply(confirmed -> questions.size());
        CompletableFuture<Void> next = confirmations.leading(TERM);
        questions.getFirst().complete(TERM);
        assertThat(asked).isCompletedWithValue(2);
        questions.getLast().complete(TERM);
        assertThat(next).isCompleted();
    }
}
