package io.osmia.settings;

import io.osmia.wire.swarmkit.Annotations;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One strategy in a value of the label {@code osmia.strategy}, such as {@code spread:2,acme:1} (rule 4.4.11). */
public record StrategyWeight(String name, int weight) {

    private static final int MOST = 8;

    /** Whether the value is more than a name. */
    public static boolean isCombination(String value) {
        return value.indexOf(',') >= 0 || value.indexOf(':') >= 0;
    }

    /** The strategies of a value. A malformed one counts as a single name, which no strategy has. */
    public static List<StrategyWeight> parse(String value) {
        return isCombination(value) && problem(value).isEmpty() ? split(value) : List.of(new StrategyWeight(value, 1));
    }

    /** Why the value is a malformed combination. */
    public static Optional<String> problem(String value) {
        if (!isCombination(value)) {
            return Optional.empty();
        }
        String[] parts = value.split(",", MOST);
        if (!Stream.of(parts).allMatch(part -> part.strip().matches("[a-z0-9-]{1,63}(:([1-9][0-9]?|100))?"))) {
            return Optional
                    .of("give up to " + MOST + " strategies with weights from 1 to 100, as in spread:2,binpack:1");
        }
        boolean repeats = split(value).stream().map(StrategyWeight::name).distinct().count() < parts.length;
        return repeats ? Optional.of("name each strategy only once") : Optional.empty();
    }

    /** Why the labels of a service or cluster are refused. A stored value stays possible. */
    public static Optional<String> problem(Annotations wanted, Annotations stored) {
        for (String key : List.of(ServiceSettings.STRATEGY.key(), ServiceSettings.SHADOW.key())) {
            String value = wanted.getLabelsOrDefault(key, "");
            Optional<String> problem = problem(value);
            if (problem.isPresent() && !value.equals(stored.getLabelsOrDefault(key, ""))) {
                return Optional.of("label " + key + "='" + UnknownLabel.shortened(value) + "': " + problem.get());
            }
        }
        return Optional.empty();
    }

    private static List<StrategyWeight> split(String value) {
        return Stream.of(value.split(",", -1)).map(part -> part.strip().split(":", -1))
                .map(words -> new StrategyWeight(words[0], words.length == 1 ? 1 : Integer.parseInt(words[1])))
                .toList();
    }
}
