package io.osmia.stack.internal.yaml;

import io.osmia.stack.internal.yaml.Value.Style;
import io.osmia.stack.model.StackException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.Base64;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** YAML's standard tags and the two of Compose, with the meaning that Compose gives them. Errors quote no value. */
final class YamlTags {

    static final String MERGE_KEY = "<<";

    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

    private YamlTags() {}

    /** The value of a scalar without quotes and without a tag. */
    static Value plain(Value at) {
        return styled(at, NULLS.contains(at.text()) ? null : at.text(), Style.PLAIN);
    }

    /**
     * @param tag as the parser has expanded it
     * @param written the node without its tag
     * @throws StackException if the tag is unknown, or does not fit the node
     */
    static Value apply(String tag, Value written) {
        String name = tag.replaceFirst("^tag:yaml\\.org,2002:", "!!");
        return switch (name) {
            case "!reset" -> styled(written, null, Style.REPLACING);
            case "!override" -> styled(written, written.content(), Style.REPLACING);
            case "!!map", "!!set" -> require(written.isMap(), name, "a mapping", written);
            case "!!seq", "!!omap", "!!pairs" -> require(written.isList(), name, "a list", written);
            case "!!str", "!!null", "!!bool", "!!int", "!!float", "!!merge", "!!timestamp", "!!binary" ->
                scalar(name, require(written.isText(), name, "a single value", written));
            default -> throw written.problem("this tag is not known; put a string that begins with '!' in quotes");
        };
    }

    /** The tag decides the type, so quotes make no difference. */
    private static Value scalar(String tag, Value written) {
        String text = written.text();
        Value plain = plain(written);
        return switch (tag) {
            case "!!null" -> require(!plain.isSet(), tag, "null, ~ or no value", plain);
            case "!!bool" -> require(plain.isBoolean(), tag, "true or false", plain);
            case "!!int" -> require(YamlNumbers.isInteger(text), tag, "a whole number",
                    styled(written, YamlNumbers.reprinted(text), Style.PLAIN));
            case "!!float" -> styled(written,
                    YamlNumbers.asFloat(text).map(YamlNumbers::reprinted)
                            .orElseThrow(() -> misfit(tag, "a number", written)),
                    Style.PLAIN);
            case "!!merge" -> require(text.equals(MERGE_KEY), tag, "the key " + MERGE_KEY, plain);
            case "!!timestamp" -> written.with(timestamp(written));
            case "!!binary" -> written.with(binary(written));
            default -> written;
        };
    }

    /** As Go prints a time, such as {@code 2001-12-14 00:00:00 +0000 UTC}. */
    private static String timestamp(Value written) {
        DateTimeFormatter clock = new DateTimeFormatterBuilder().appendPattern("H:m:s")
                .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true).toFormatter(Locale.ROOT);
        DateTimeFormatter yaml = new DateTimeFormatterBuilder().parseCaseInsensitive().appendPattern("uuuu-M-d")
                .appendPattern("['T'").append(clock).appendPattern("XXX][ ").append(clock).optionalEnd()
                .parseDefaulting(ChronoField.HOUR_OF_DAY, 0).parseDefaulting(ChronoField.OFFSET_SECONDS, 0)
                .toFormatter(Locale.ROOT).withResolverStyle(ResolverStyle.STRICT);
        DateTimeFormatter go = new DateTimeFormatterBuilder().appendPattern("uuuu-MM-dd HH:mm:ss")
                .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true).appendPattern(" xx ")
                .appendOffset("+HHMM", "UTC").toFormatter(Locale.ROOT);
        try {
            return OffsetDateTime.parse(written.text(), yaml).format(go);
        } catch (DateTimeParseException e) {
            throw misfit("!!timestamp", "a date such as 2001-12-14 or 2001-12-14T21:59:43Z", written);
        }
    }

    /** The strings of a spec are UTF-8, so other bytes cannot be passed on. */
    private static String binary(Value written) {
        try {
            byte[] bytes = Base64.getDecoder().decode(written.text().replaceAll("[\r\n]", ""));
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (IllegalArgumentException | CharacterCodingException e) {
            throw misfit("!!binary", "the Base64 of a text in UTF-8", written);
        }
    }

    private static Value styled(Value at, @Nullable Object content, Style style) {
        return new Value(at.file(), at.line(), at.key(), content, style);
    }

    private static Value require(boolean fits, String tag, String need, Value value) {
        if (!fits) {
            throw misfit(tag, need, value);
        }
        return value;
    }

    private static StackException misfit(String tag, String need, Value at) {
        return at.problem("the tag " + tag + " needs " + need + "; correct the value, or remove the tag");
    }
}
