package io.osmia.itests.harness;

import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.awaitility.Awaitility;

/**
 * A client for clusters with several managers. The leader may change at any time on a busy machine, and a write in
 * progress is then answered with a request to try again. That is documented behaviour and not an error. This client
 * repeats a call only if the answer asks for it; so a test passes only if a user would have had the same result. The
 * first attempt may have succeeded without an answer, so after a repetition the error "already done" counts as success.
 */
public final class AskingAgain {

    private static final List<String> TOLD_TO = List.of(
            "lost leader status",
            "does not have a leader",
            "try again",
            // A manager that was silent for two seconds counts as unreachable until it answers again.
            "would result in a loss of quorum");

    private static final List<String> DONE_ALREADY = List.of("already", "no changes detected");

    private boolean told;

    private AskingAgain() {}

    /** Runs a command until it succeeds; returns its result. */
    public static Distribution.Result cli(Node asked, String... words) {
        return new AskingAgain().run(asked, words);
    }

    private Distribution.Result run(Node asked, String... words) {
        return ask(
                String.join(" ", words) + " at " + asked.stateDir(),
                () -> asked.cli(words),
                result -> result.code() == 0 ? "" : result.code() + " " + result.err());
    }

    /** The same for a command that may have had its effect before. */
    public static void ensure(Node asked, String... words) {
        AskingAgain client = new AskingAgain();
        client.told = true;
        client.run(asked, words);
    }

    /** Makes a call that creates a named object. */
    public static void create(Runnable call) {
        new AskingAgain().ask("something is created", () -> refusal(call), refusal -> refusal);
    }

    private static String refusal(Runnable call) {
        try {
            call.run();
            return "";
        } catch (StatusRuntimeException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /**
     * @param refusal returns the error in an answer; empty on success
     */
    private <T> T ask(String what, Callable<T> question, Function<T, String> refusal) {
        T answer = Awaitility.await(what)
                .atMost(Node.SOON)
                .pollDelay(Duration.ZERO)
                .until(question, one -> !isToldTo(refusal.apply(one)));
        String why = refusal.apply(answer);
        if (!why.isEmpty() && !(told && mentions(why, DONE_ALREADY))) {
            throw new AssertionError(what + ": " + why);
        }
        return answer;
    }

    private boolean isToldTo(String refusal) {
        boolean again = mentions(refusal, TOLD_TO);
        told |= again;
        return again;
    }

    private static boolean mentions(String text, List<String> any) {
        return any.stream().anyMatch(text::contains);
    }
}
