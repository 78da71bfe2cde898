package io.osmia.itests.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A lasting fault must not be in the log alone: {@code warnings.txt} has a problem or a reason for each class that warns. */
class WarningsTest {

    private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
    private static final Path TABLE = ROOT.resolve("itests/src/test/resources/warnings.txt");
    private static final Pattern WARNING = Pattern.compile(
            "(LOG|getLogger\\(.*\\))\\s*(\\.|::)(warn|error|atWarn|atError)\\b|\\.log\\(\\s*[\\w.]*(WARNING|ERROR|SEVERE)");

    @Test
    void theTableHasExactlyTheClassesThatWarn() throws IOException {
        List<String> listed = Files.readAllLines(TABLE).stream().filter(line -> line.startsWith(" "))
                .flatMap(line -> Stream.of(line.strip().split(" +"))).toList();
        Set<String> warning = classesThatWarn();

        assertThat(warning).filteredOn(name -> !listed.contains(name)).as("classes to add to %s", TABLE).isEmpty();
        assertThat(listed).filteredOn(name -> !warning.contains(name)).as("classes to remove from %s", TABLE).isEmpty();
    }

    @Test
    void eachGroupHasExistingProblemsOrAReason() throws IOException {
        String manual = Files.readString(ROOT.resolve("distribution/docs/problems.md"));
        List<String> headings = Files.readAllLines(TABLE).stream().filter(line -> line.matches("[^ #].*")).toList();

        assertThat(headings).allMatch(line -> line.matches("(none|problem( [a-z-]+)+): .+"));
        assertThat(
                headings.stream().flatMap(line -> Stream.of(line.substring(0, line.indexOf(':')).split(" ")).skip(1)))
                .isNotEmpty().allMatch(code -> manual.contains("| `" + code + "` |"), "in problems.md");
    }

    private static Set<String> classesThatWarn() throws IOException {
        Set<String> names = new TreeSet<>();
        for (Path file : ModuleFolders.sources()) {
            if (WARNING.matcher(Files.readString(file)).find()) {
                names.add(file.getFileName().toString().replace(".java", ""));
            }
        }
        return names;
    }
}
