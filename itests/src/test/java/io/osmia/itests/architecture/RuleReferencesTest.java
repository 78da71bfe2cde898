package io.osmia.itests.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every rule number in a comment must exist in the manual. */
class RuleReferencesTest {

    private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
    private static final Path MANUAL = ROOT.resolve("distribution/docs/rules");

    private static final String NUMBER = "\\d+(?:\\.\\d+)+";
    private static final Pattern CITATION =
            Pattern.compile("\\b[Rr]ules? (" + NUMBER + "(?:(?:,| and| to|, and) " + NUMBER + ")*)");
    /** A rule number at the start of a rule, or of a section with rules. */
    private static final Pattern DEFINITION = Pattern.compile("\\*\\*(" + NUMBER + ")\\*\\*|(?m:^## (" + NUMBER + "))");

    @Test
    void everyRuleThatACommentCitesIsInTheManual() throws IOException {
        Set<String> cited = new TreeSet<>();
        for (Path source : files(ROOT, ".java")) {
            cited.addAll(cited(Files.readString(source)));
        }

        assertThat(cited).hasSizeGreaterThan(100).isSubsetOf(defined());
    }

    @Test
    void severalRulesMayBeCitedTogether() {
        assertThat(cited("(rules 1.1.5, 2.3 and 8.6.5), not 7.1; Rule 3.4")).containsExactly("1.1.5", "2.3", "3.4",
                "8.6.5");
    }

    @Test
    void noRuleIsDefinedTwice() throws IOException {
        assertThat(definitions()).doesNotHaveDuplicates();
    }

    private static Set<String> cited(String text) {
        return CITATION.matcher(text)
                .results()
                .flatMap(citation -> Pattern.compile(NUMBER).matcher(citation.group(1)).results())
                .map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> defined() throws IOException {
        return new TreeSet<>(definitions());
    }

    private static List<String> definitions() throws IOException {
        StringBuilder manual = new StringBuilder();
        for (Path page : files(MANUAL, ".md")) {
            manual.append(Files.readString(page)).append('\n');
        }
        return DEFINITION.matcher(manual)
                .results()
                .map(definition -> definition.group(1) != null ? definition.group(1) : definition.group(2))
                .toList();
    }

    private static List<Path> files(Path folder, String ending) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(file -> file.toString().endsWith(ending))
                    .filter(file -> !file.toString().contains("/target/"))
                    .toList();
        }
    }
}
