package io.osmia.simulation;

import io.osmia.agent.internal.task.Step;
import io.osmia.agent.internal.task.StepOutcome;
import io.osmia.api.executor.TaskExit;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;

/** How a workload behaves, by the name of its image. */
enum Program {
    /** Runs until it is told to end. */
    STEADY,
    /** Like STEADY, but stops slowly. */
    SLOW,
    /** Ends by itself after some seconds, with an error. */
    CRASHING,
    /** Exits successfully after some seconds. */
    FINISHING,
    /** Does not stop when it is told to. */
    STUBBORN,
    /** Its image exists nowhere. */
    MISSING,
    /** Never starts. */
    BROKEN,
    /** Starts at the third attempt or so. */
    FLAKY,
    /** Needs a minute to become healthy. */
    INITIALIZING,
    /** Never becomes healthy, and has a start period of a day. */
    UNHEALTHY,
    /** Runs, and never passes its readiness probe. */
    UNREADY,
    /** Runs for longer than an update monitors it, and then ends with an error. */
    LATE;

    private static final Duration NEVER = Duration.ofDays(365);
    private static final List<Program> ALL = List.of(values());

    private final String word = name().toLowerCase(Locale.ROOT);

    /** The program for an image name; STEADY for unknown names. */
    static Program of(String image) {
        String name = Release.name(image);
        for (Program program : ALL) {
            if (name.startsWith(program.word)) {
                return program;
            }
        }
        return STEADY;
    }

    /** How long the executor needs for a step; for its end, how long it runs. */
    Duration time(Step step, Chance chance) {
        return switch (step) {
            case PREPARE -> chance.millis(10, 2_000);
            case START -> switch (this) {
                case INITIALIZING -> Duration.ofMinutes(1);
                case UNHEALTHY -> Duration.ofDays(1);
                default -> chance.millis(10, 500);
            };
            case AWAIT -> switch (this) {
                case CRASHING, FINISHING -> chance.millis(2_000, 20_000);
                case LATE -> chance.millis(15_000, 60_000);
                default -> NEVER;
            };
            case SHUTDOWN -> switch (this) {
                case STUBBORN -> NEVER;
                case SLOW -> chance.millis(3_000, 9_000);
                default -> chance.millis(5, 500);
            };
            default -> Duration.ZERO;
        };
    }

    StepOutcome outcome(Step step, Chance chance, Instant now) {
        return switch (step) {
            case PREPARE -> this == MISSING ? new StepOutcome.Failed("no such image", false) : new StepOutcome.Done();
            case START -> this == BROKEN || (this == FLAKY && !chance.in(3))
                    ? new StepOutcome.Failed("it does not start", false)
                    : new StepOutcome.Done();
            case AWAIT -> exit(this == FINISHING ? 0 : 1, now);
            default -> new StepOutcome.Done();
        };
    }

    static StepOutcome exit(int code, Instant now) {
        return new StepOutcome.Exited(new TaskExit(OptionalInt.of(code), "", now));
    }
}
