package io.osmia.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;
import io.osmia.simulation.UpdateCase.Order;
import io.osmia.simulation.UpdateCase.Shape;
import io.osmia.simulation.UpdateCase.Version;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Plays each pair of events with each kind of service, order and version. Each such {@link UpdateCase} is played at one of its six times,
 * which take turns. {@code -Dosmia.case=REGEX} plays all cases whose names contain a match, at all times. The history of each failed case
 * is in {@code target/broken-cases}.
 */
class UpdateEventsTest {

    private static final String SELECTED = System.getProperty("osmia.case", "");
    private static final int LISTED_FAILURES = 10;

    /** These are played at each run, whatever their time. */
    private static final Set<String> ONCE_FAILED = Set.of(
            "CANARY,START_FIRST,GOOD,RESTART_OF_SLOT,GOOD_UPDATE,DECIDED,LONG",
            "CANARY,STOP_FIRST,GOOD,RESTART_OF_SLOT,NEW_LEADER,DECIDED,LONG",
            "GLOBAL,START_FIRST,BROKEN,REBOOT,REBOOT,STARTING,LONG",
            "GLOBAL,STOP_FIRST,BROKEN,REBOOT,REBOOT,PREPARING,LONG",
            "GLOBAL,STOP_FIRST,WITHOUT_IMAGE,REBOOT,REBOOT,PREPARING,LONG",
            "ONE_REPLICA,STOP_FIRST,WITHOUT_IMAGE,RESTART_OF_SLOT,DRAIN,PREPARING,SHORT",
            "VOLUME,START_FIRST,BROKEN_WITH_ROLLBACK,DRAIN,BROKEN_UPDATE,PREPARING,LONG");

    @TestFactory
    List<DynamicTest> anUpdateWithAnyTwoEventsKeepsItsPromises() {
        List<DynamicTest> tests = new ArrayList<>();
        for (Shape shape : Shape.values()) {
            for (Order order : Order.values()) {
                for (Version version : Version.values()) {
                    List<UpdateCase> cases = select(UpdateCase.byPairOfEvents(shape, order, version));
                    if (!cases.isEmpty()) {
                        tests.add(dynamicTest(shape + "," + order + "," + version, () -> play(cases)));
                    }
                }
            }
        }
        return tests;
    }

    private static List<UpdateCase> select(List<List<UpdateCase>> pairs) {
        if (SELECTED.isEmpty()) {
            return pairs.stream().flatMap(times -> times.stream()
                    .filter(one -> one.equals(inTurn(times)) || ONCE_FAILED.contains(one.toString()))).toList();
        }
        Predicate<String> matches = Pattern.compile(SELECTED).asPredicate();
        return pairs.stream().flatMap(List::stream).filter(one -> matches.test(one.toString())).toList();
    }

    /** The times of a pair of events rotate over the kinds of service, the orders and the versions. */
    private static UpdateCase inTurn(List<UpdateCase> times) {
        UpdateCase any = times.getFirst();
        int turn = Stream.<Enum<?>>of(any.shape(), any.order(), any.version(), any.first(), any.second())
                .mapToInt(Enum::ordinal).sum();
        return times.get(turn % times.size());
    }

    private static void play(List<UpdateCase> cases) {
        Set<String> failures = new ConcurrentSkipListSet<>();
        long played = cases.parallelStream().filter(one -> play(one, failures)).count();

        assertThat(failures)
                .withFailMessage(() -> failures.size() + " of " + played + " cases broke a rule:\n"
                        + String.join("\n", failures.stream().limit(LISTED_FAILURES).toList()))
                .isEmpty();
        if (SELECTED.isEmpty()) {
            assertThat(played).as("cases in which both events could happen").isGreaterThan(cases.size() * 2L / 3);
        }
    }

    private static boolean play(UpdateCase one, Set<String> failures) {
        UpdateRun run = new UpdateRun(one);
        try {
            return run.play();
        } catch (RuntimeException e) {
            String failure = one + ": " + e.getMessage();
            failures.add(failure);
            save(one, failure + "\n" + run.history());
            return true;
        }
    }

    private static void save(UpdateCase one, String history) {
        try {
            Files.writeString(Files.createDirectories(Path.of("target", "broken-cases")).resolve(one + ".txt"),
                    history);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
