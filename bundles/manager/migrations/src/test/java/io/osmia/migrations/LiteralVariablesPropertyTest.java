package io.osmia.migrations;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.stack.internal.compose.DotEnv;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class LiteralVariablesPropertyTest {

    private static final Pattern LITERAL = Pattern.compile("(?:export )?(\\w+)=(['\"]?)(.*)\\2");

    @Property(tries = 20_000)
    void theSyntaxOfDotEnvGivesTheLiteralValues(@ForAll("secrets") String text) {
        assertThat(asDotEnv(LiteralVariables.asDotEnv(text))).isPresent().isEqualTo(literally(text));
    }

    @Property(tries = 20_000)
    void theLastReleaseGetsTheSameValuesOrNone(@ForAll("secrets") String text) {
        assertThat(literally(LiteralVariables.asDotEnv(text))).isIn(literally(text), Optional.empty());
    }

    @Property(tries = 20_000)
    void onlyALineThatWouldChangeItsValueIsRewritten(@ForAll("lines") String line) {
        assertThat(LiteralVariables.asDotEnv(line).equals(line)).isEqualTo(asDotEnv(line).equals(literally(line)));
    }

    @Property(tries = 5_000)
    void aSecondConversionChangesNothing(@ForAll("secrets") String text) {
        String converted = LiteralVariables.asDotEnv(text);

        assertThat(LiteralVariables.asDotEnv(converted + "\n")).isEqualTo(converted);
    }

    @Provide
    Arbitrary<String> secrets() {
        return Arbitraries.oneOf(lines(), lines(), Arbitraries.of("", " # it's a note")).list().ofMaxSize(4)
                .map(lines -> String.join("\r\n", lines));
    }

    @Provide
    Arbitrary<String> lines() {
        Arbitrary<String> blanks = Arbitraries.of("", "", " ", "\t", "\u2003");
        Arbitrary<String> values = Arbitraries
                .of(List.of("'", "\"", "$", "\\", "#", " ", " #", "\t", "{", "}", "n", "A", "1", "=", "\u00fc",
                        "\u2003"))
                .list().ofMaxSize(6).map(parts -> String.join("", parts));
        return Combinators
                .combine(blanks, Arbitraries.of("A", "B", "export C", "export"), Arbitraries.of("", "'", "\""),
                        values, blanks)
                .as((before, name, quote, value, after) -> before + name + "=" + quote + value + quote + after);
    }

    private static Optional<Map<String, String>> asDotEnv(String text) {
        try {
            return Optional.of(DotEnv.readSecret(text, _ -> {}));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The reading of releases 1.1.0 to 1.3.0; empty if they refuse the text. */
    private static Optional<Map<String, String>> literally(String text) {
        Map<String, String> variables = new HashMap<>();
        for (String line : text.lines().map(String::strip).toList()) {
            Matcher variable = LITERAL.matcher(line);
            if (variable.matches()) {
                variables.put(variable.group(1), variable.group(3));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                return Optional.empty();
            }
        }
        return Optional.of(variables);
    }
}
