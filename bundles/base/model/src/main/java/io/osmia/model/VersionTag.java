package io.osmia.model;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The tag of an image that names a version, such as {@code v1.28.3-alpine}. */
public record VersionTag(String prefix, List<Long> numbers, String suffix) {

    private static final int LONGEST = 128;
    private static final Pattern FORM =
            Pattern.compile("([a-zA-Z_.-]*+)([0-9]{1,18}+(?:\\.[0-9]{1,18}+)*+)(?![0-9])([\\w.-]*)");

    /** Which number is the first to differ: the first, the second, or a later one. */
    public enum Step {
        MAJOR, MINOR, PATCH
    }

    /** Empty for a tag without a number. */
    public static Optional<VersionTag> parse(String tag) {
        Matcher parts = FORM.matcher(tag);
        if (tag.length() > LONGEST || !parts.matches()) {
            return Optional.empty();
        }
        List<Long> numbers = Stream.of(parts.group(2).split("\\.", -1)).map(Long::valueOf).toList();
        return Optional.of(new VersionTag(parts.group(1), numbers, parts.group(3)));
    }

    /** Empty unless the second tag is a later version of the same form. */
    public static Optional<Step> step(String from, String to) {
        return parse(from).flatMap(earlier -> parse(to).filter(earlier::hasFormOf).flatMap(earlier::stepTo));
    }

    /** A much longer first number is a date or the id of a commit: 20260101 does not follow 3. */
    private boolean hasFormOf(VersionTag other) {
        return prefix.equals(other.prefix) && suffix.equals(other.suffix) && numbers.size() == other.numbers.size()
                && other.numbers.getFirst().toString().length() <= numbers.getFirst().toString().length() + 1;
    }

    private Optional<Step> stepTo(VersionTag other) {
        for (int i = 0; i < numbers.size(); i++) {
            int order = other.numbers.get(i).compareTo(numbers.get(i));
            if (order != 0) {
                return order < 0 ? Optional.empty() : Optional.of(switch (i) {
                    case 0 -> Step.MAJOR;
                    case 1 -> Step.MINOR;
                    default -> Step.PATCH;
                });
            }
        }
        return Optional.empty();
    }
}
