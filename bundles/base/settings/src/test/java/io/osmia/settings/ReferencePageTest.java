package io.osmia.settings;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Generates the tables of the manual's page about labels. */
class ReferencePageTest {

    private static final Path PAGE = Path.of("../../../distribution/docs/labels.md");
    private static final String START = "-->\n";

    @Test
    void thePageShowsTheTable() throws IOException {
        String present = Files.readString(PAGE);
        StringBuilder page = new StringBuilder(present.substring(0, present.indexOf(START) + START.length()));
        ServiceSettings.TABLE.settings().stream().filter(setting -> !setting.topic().isEmpty())
                .collect(Collectors.groupingBy(Setting::topic, LinkedHashMap::new,
                        Collectors.mapping(ReferencePageTest::row, Collectors.joining())))
                .forEach((topic, rows) -> page.append("\n## " + topic + "\n\n")
                        .append("| label | flag | value | meaning | default | example | modes |\n")
                        .append("| --- ".repeat(7) + "|\n").append(rows));
        if (Boolean.getBoolean("osmia.reference.write")) {
            Files.writeString(PAGE, page);
        }

        assertThat(PAGE).as("-Dosmia.reference.write=true updates the page").hasContent(page.toString());
    }

    private static String row(Setting<?> setting) {
        return Stream
                .of(code(setting.key()) + (setting.ofContainer() ? " (container)" : ""), code(setting.flag().name()),
                        code(setting.type().syntax()), setting.sentence(), code(setting.defaultText()),
                        code(setting.example()),
                        setting.modes().name().toLowerCase(Locale.ROOT).replace('_', ' '))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    private static String code(@Nullable String text) {
        return text == null || text.isEmpty() ? "" : "`" + text.replace("|", "`, `") + "`";
    }
}
