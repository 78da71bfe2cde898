package io.osmia.console.internal.gogo;

import static io.osmia.wire.ClientRole.OPERATOR;
import static io.osmia.wire.ClientRole.VIEWER;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.console.internal.gogo.TestConsoles.Result;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Statements of several lines, and what ends a script. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ScriptTest {

    @TempDir
    Path folder;

    private FakeManager manager;
    private TestConsoles consoles;

    @BeforeEach
    void startManager() throws IOException {
        manager = new FakeManager(folder.resolve("s").toString());
        consoles = new TestConsoles(folder.resolve("s"));
        manager.addService("id1", "web");
        manager.addService("id2", "db");
    }

    @AfterEach
    void close() {
        manager.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
    void aSourcedFileMayHaveTheUsualEncodingsAndLineEnds(String encoding) throws IOException {
        Files.writeString(folder.resolve("lib"), "# a comment\rcity = 'Zürich'\recho $city\r",
                Charset.forName(encoding));
        assertThat(script("source lib")).isEqualTo(new Result(0, "Zürich\n", ""));
    }

    @Test
    void aSourcedFileInLatin1EndsTheScript() throws IOException {
        Path file = Files.writeString(folder.resolve("lib"), "\ncity = 'Zürich'\n", StandardCharsets.ISO_8859_1);

        Result result = script("source lib\nservice rm db\n");

        assertThat(result.err()).contains(file + ", line 2: this is not UTF-8");
        assertThat(manager.services).hasSize(2);
    }

    @Test
    void aScriptEndsAtALineThatIsNoText() throws IOException {
        Result result = script("echo a\necho \0\nservice rm db\n");

        assertThat(result.out()).isEqualTo("a\n");
        assertThat(result.err()).startsWith("osmia: standard input, line 2: the file contains a NUL");
        assertThat(result.code()).isEqualTo(2);
        assertThat(manager.services).hasSize(2);
    }

    private Result script(String text) throws IOException {
        return consoles.run(OPERATOR, "", text);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "if { service ls | where name=nothing } {\n  service rm db\n}",
        "if {\n  service ls | where name=nothing\n\n} { # it's a }\n  service rm db\n}",
        "if { service ls } {\n} else {\n  service rm db\n}",
        "while { not { service ls } } {\n  service rm db\n}",
        "each (service ls | where name=nothing | get name) {\n  service rm db\n}",
        "service ls | grep nothing &&\n  service rm db",
        "service ls || # why\n\n  # and why\n  service rm db",
        "try {\n  service ls | grep nothing &&\n  service rm db\n}",
        "if { service ls } { service ls | grep nothing } && service rm db",
        "echo 'a\nservice rm db\n'",
        "echo \"a\nservice rm db\n\"",
        "echo \\\nservice rm db",
        "echo [\nservice rm db\n]",
        "/*\nservice rm db\n*/",
        "echo <<END\nservice rm db\nEND"
    })
    void aLineInsideAStatementDoesNotRunByItself(String statement) throws IOException {
        String unix = statement + "\nversion\n";
        String windows = "\ufeff" + unix.replace("\n", "\r\n");
        for (Result result : new Result[] {script(unix), script(windows), consoles.run(OPERATOR, windows)}) {
            assertThat(manager.services).hasSize(2);
            assertThat(result.err()).isEmpty();
            assertThat(result.out()).contains("osmia version").doesNotContain("\r");
            assertThat(result.code()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"}", "if { version } {", "echo 'a", "echo (a", "if { version ) } {", "try { version | }",
        "&& version", "| count", "version && ;", "version >", "if { version }", "if {version} {version}",
        "each [a]", "each $unset { version }", "echo \"${a\"", "each { version }", "sleep", "sleep soon", "source",
        "source nothing",
        "exit now", "exit 256"})
    void nothingRunsAfterASyntaxError(String wrong) throws IOException {
        Result result = script("echo 'a\nb'\n\n" + wrong + "\nservice rm db\n");
        assertThat(manager.services).hasSize(2);
        assertThat(result.out()).isEqualTo("a\nb\n");
        assertThat(result.err()).startsWith("osmia: line 4 is not understood: ").hasLineCount(1);
        assertThat(result.code()).isEqualTo(2);
    }

    @Test
    void anErrorInABlockNamesItsLineAndNothingOfTheBlockRuns() throws IOException {
        assertThat(script("\ntry {\n  service rm db\n  || version\n}\n"))
                .isEqualTo(new Result(2, "", "osmia: line 4 is not understood: a command is missing before '||'\n"));
    }

    @Test
    void eachTakesTheLinesOfACommand() throws IOException {
        assertThat(script("""
                each (
                  service ls |
                    sort name | get name
                ) {
                  # it's a percentage
                  echo $it 50% 'of all'
                }
                """)).isEqualTo(new Result(0, "db 50% of all\nweb 50% of all\n", ""));
        assertThat(script("each (service ls | where name=x | get name) { echo $it }")).isEqualTo(new Result(0, "", ""));
        assertThat(script("each (service ls | get nmae) { echo $it }").code()).isEqualTo(2);
        assertThat(script("each (service ls | where name=db | get name) { service rm $it }").code()).isZero();
        assertThat(manager.services).hasSize(1);
    }

    @Test
    void capturedOutputIsNotShortenedForTheTerminal() throws IOException {
        manager.addService("abcdefghijklmnopqrstuvwx1", "long");
        assertThat(consoles.shown(OPERATOR, "each (service ls) { echo $it }")).contains("abcdefghijklmnopqrstuvwx1");
    }

    @Test
    void aCommandReadsAHereDocumentButNotTheScript() throws IOException {
        assertThat(script("try {\n  secret create key - <<END\n5%\n\n# it's\nEND\n  echo next\n}\n").out())
                .endsWith("next\n");
        assertThat(manager.secrets.getFirst().getSpec().getData().toStringUtf8()).isEqualTo("5%\n\n# it's\n");
        assertThat(script("secret create pw -\n" + "# filler\n".repeat(5_000) + "echo end\n").out()).endsWith("end\n");
    }

    @Test
    void commentsAndEmptyLinesKeepTheExitCode() throws IOException {
        assertThat(script("service inspect nobody\n\n# the end\n").code()).isEqualTo(1);
        assertThat(script("service inspect nobody\nversion\n").code()).isZero();
    }

    @Test
    void exitEndsTheScript() throws IOException {
        assertThat(script("each [a b] {\n  echo $it\n  exit 7\n}\nservice rm db\n"))
                .isEqualTo(new Result(7, "a\n", ""));
        assertThat(script("service inspect nobody || exit\nservice rm db\n").code()).isEqualTo(1);
        assertThat(consoles.run(VIEWER, "", "service inspect nobody\nexit\nversion\n").code()).isEqualTo(1);
        assertThat(manager.services).hasSize(2);
    }

    @Test
    void anInterruptionEndsTheScript() throws Exception {
        FutureTask<Result> result = new FutureTask<>(() -> script("events\nservice rm db\n"));
        Thread runner = Thread.startVirtualThread(result);
        assertThat(manager.watched.await(60, TimeUnit.SECONDS)).isTrue();
        runner.interrupt();
        assertThat(result.get(60, TimeUnit.SECONDS).code()).isEqualTo(1);
        assertThat(manager.services).hasSize(2);
    }

    @Test
    void aViewerContinuesPipesButHasNoBlocks() throws IOException {
        assertThat(consoles.run(VIEWER, "", "service ls |\n  count \\\n  --lines\n"))
                .isEqualTo(new Result(0, "4\n", ""));
        Result block = consoles.run(VIEWER, "", "try {\n  version\n}\n");
        assertThat(block.out()).isEmpty();
        assertThat(block.err()).contains("needs the role operator");
    }

    @Test
    void aStatementHasLimits() throws IOException {
        assertThat(script("echo '" + "\n".repeat(1_000) + "'").err()).contains("line 1 has more than 1000 lines");
        assertThat(script("(".repeat(60_000)).err()).contains("nested too deeply");
    }

    @Test
    void aTerminalWaitsForTheEndOfABlockEvenAfterAnError() throws IOException {
        assertThat(consoles.typed(OPERATOR, "if { service ls | where name=nothing } {\rservice rm db\r}\r"
                + "if { version ) } {\rservice rm db\r}\recho %(6*7) # it's\rexit", "", "", "", "", "", "", "", ""))
                .contains("line 1 is not understood", "42\r\n");
        assertThat(manager.services).hasSize(2);
    }

    @Test
    void aLoopRemovesAllServicesButOne() throws IOException {
        assertThat(
                script("service ls | get name | each { if { not { echo $it | grep db } } { try { service rm $it } } }")
                        .err())
                .isEmpty();
        assertThat(script("service ls | get name").out()).isEqualTo("db\n");
        assertThat(script("service ls | grep nothing | each { echo wrong }")).isEqualTo(new Result(0, "", ""));
    }

    @Test
    void sleepTakesSecondsOrAUnit() throws IOException {
        long begun = System.nanoTime();
        assertThat(script("sleep 0.1 && sleep 100ms")).isEqualTo(new Result(0, "", ""));
        assertThat(System.nanoTime() - begun).isGreaterThan(200_000_000);
    }

    @Test
    void aSourcedFileGetsArgumentsAndSharesTheSession() throws IOException {
        Files.writeString(folder.resolve("lib"), "# a comment\r\nseen = $2\r\ntry { service inspect $1 }\r\n");
        assertThat(script("source lib nobody 1.10 || echo $seen").out()).isEqualTo("1.10\n");
        assertThat(consoles.run(VIEWER, "source lib").err()).contains("needs the role operator");

        Files.writeString(folder.resolve("lib"), "service rm db\n}\n");
        assertThat(script("source lib\nservice rm web").err()).contains("lib, line 2: unexpected token");
        Files.writeString(folder.resolve("lib"), "source lib");
        assertThat(script("source lib").err()).contains("does it source itself?");
        assertThat(manager.services).hasSize(2);
    }

    /** The second stage runs a command while the condition of the first one waits. */
    @ParameterizedTest
    @ValueSource(strings = {"$unset", "service inspect nobody"})
    void aConditionIgnoresTheOtherStagesOfItsPipe(String falseCondition) throws IOException {
        consoles.with("latch", (_, _) -> new CountDownLatch(1));
        script("""
                begun = (latch); ran = (latch)
                if { %s; $begun countDown; $ran await } { service rm db } { service rm web } |
                  try { $begun await; echo other; $ran countDown }
                """.formatted(falseCondition));
        assertThat(script("service ls | get name").out()).isEqualTo("db\n");
    }

    @Test
    void theStartUpFileRunsForOperatorsAndItsFailureStopsOnlyScripts() throws IOException {
        Path profile = Files.writeString(folder.resolve("gosh_profile"), "names = { service ls | count }\n");
        assertThat(script("names")).isEqualTo(new Result(0, "2\n", ""));
        Files.writeString(profile, "# nothing yet\n");
        assertThat(script("echo a")).isEqualTo(new Result(0, "a\n", ""));

        Files.writeString(profile, "names = {\n");
        assertThat(script("service rm db").code()).isEqualTo(2);
        assertThat(manager.services).hasSize(2);
        assertThat(consoles.typed(OPERATOR, "version", "exit")).contains("gosh_profile", "osmia version");
        assertThat(consoles.run(VIEWER, "version").err()).isEmpty();
    }
}
