package io.osmia.itests.manual;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the {@code console} blocks of a page. Each line that the page shows below a command has to be in its output, apart from ids,
 * times, versions and the order. A command may only fail if {@code echo $?} follows it. With {@code -Dosmia.reference.write=true}, an
 * output that differs is replaced by the real one; then delete its lines of progress, which depend on timing.
 */
public final class Transcript {

    /** The groups are the language, the name under which the block is saved, and the text. */
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w+) ?(\\S*)\n(.*?)^```$");
    /** The groups are a command with its continuation lines, and its output. */
    private static final Pattern STEP = Pattern.compile("(?m)^\\$ ((?:.*\\\\\n)*.*)\n((?:(?!\\$ ).*\n)*)");
    private static final String EXIT_CODE = "echo $?";
    private static final Pattern VARYING = Pattern.compile(String.join("|",
            "\\b[0-9a-z]{25}\\b", "^[0-9a-z]{12}\\b", "\\d{4}-\\d\\d-\\d\\d([ T][\\d:]+Z?)?",
            "\\b(\\d+|an?) (second|minute|hour|day)s?( ago)?", "just now", "GMT\\S*",
            "\\b[\\d.]+ ?m?s\\b",
            "(?<![\\d.])\\d+\\.\\d+\\.\\d+(\\.\\d{12}|-SNAPSHOT)?(?![.\\d])", "--+"));

    /** Where the commands run. */
    public interface Terminal {
        Distribution.Result run(String command) throws Exception;
    }

    private final Path page;
    private final Terminal terminal;

    public Transcript(Path page, Terminal terminal) {
        this.page = page;
        this.terminal = terminal;
    }

    /** Runs the whole page. A block with a file name behind its language is saved in the folder. */
    public void play(Path folder) throws Exception {
        assertThat(page).content().contains("```console");
        for (MatchResult block : BLOCK.matcher(Files.readString(page)).results().toList()) {
            if (block.group(1).equals("console")) {
                playBlock(block.group(3));
            } else if (!block.group(2).isEmpty()) {
                Files.writeString(folder.resolve(block.group(2)), block.group(3));
            }
        }
    }

    /** Runs one block, given without its fences. */
    public void playBlock(String block) throws Exception {
        assertThat(block).startsWith("$ ");
        int code = 0;
        for (MatchResult step : STEP.matcher(block).results().toList()) {
            String command = step.group(1);
            Distribution.Result result =
                    command.equals(EXIT_CODE) ? new Distribution.Result(0, code + "\n", "") : terminal.run(command);
            String output = (result.out() + result.err()).replace("\r", "");
            code = result.code();
            if (!block.startsWith("$ " + EXIT_CODE, step.end())) {
                assertThat(code).as("%s: exit code of %s%n%s", page, command, output).isZero();
            }
            compare(step, output);
        }
    }

    private void compare(MatchResult step, String output) throws IOException {
        List<String> missing = new ArrayList<>(comparable(step.group(2)));
        comparable(output).forEach(missing::remove);
        if (!missing.isEmpty() && Boolean.getBoolean("osmia.reference.write")) {
            Files.writeString(page, Files.readString(page).replaceFirst(Pattern.quote(step.group()),
                    Matcher.quoteReplacement("$ " + step.group(1) + "\n" + output)));
        } else {
            assertThat(missing).as("%s: lines that are not in the output of %s%n%s", page, step.group(1), output)
                    .isEmpty();
        }
    }

    private static List<String> comparable(String output) {
        return output.lines().map(line -> VARYING.matcher(line).replaceAll("_").replaceAll("\\s+", " ").strip())
                .toList();
    }
}
