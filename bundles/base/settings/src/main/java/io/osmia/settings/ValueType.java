package io.osmia.settings;

import io.osmia.model.GoDuration;
import io.osmia.wire.Times;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The values of a setting.
 *
 * @param syntax stands for the value in help texts, such as {@code TIME}
 * @param words the values that completion offers
 * @param parser throws {@link IllegalArgumentException} with advice for the user
 */
public record ValueType<T>(String syntax, List<String> words, Function<String, T> parser) {

    public static final ValueType<Boolean> BOOLEAN = oneOf("true", "false").map(Boolean::valueOf);

    public static final ValueType<Duration> TIME = of("TIME", text -> Times.of(GoDuration.parse(text)));

    public static <T> ValueType<T> of(String syntax, Function<String, T> parser, String... words) {
        return new ValueType<>(syntax, List.of(words), parser);
    }

    public static ValueType<String> text(String syntax) {
        return of(syntax, text -> text);
    }

    public static ValueType<String> matching(String syntax, String regex, String advice, String... words) {
        Pattern form = Pattern.compile(regex);
        return of(syntax, text -> {
            if (!form.matcher(text).matches()) {
                throw new IllegalArgumentException(advice);
            }
            return text;
        }, words);
    }

    public static ValueType<String> oneOf(String... words) {
        String syntax = String.join("|", words);
        return matching(syntax, syntax, "use " + String.join(" or ", words), words);
    }

    public <R> ValueType<R> map(Function<T, R> conversion) {
        return new ValueType<>(syntax, words, parser.andThen(conversion));
    }

    ValueType<T> anyCase() {
        return new ValueType<>(syntax, words, text -> parser.apply(text.toLowerCase(Locale.ROOT)));
    }

    ValueType<T> stripped() {
        return new ValueType<>(syntax, words, parser.compose(String::strip));
    }

    public boolean isBoolean() {
        return words.equals(BOOLEAN.words);
    }
}
