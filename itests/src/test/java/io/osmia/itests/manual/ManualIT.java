package io.osmia.itests.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.itests.harness.CommandInJvm;
import io.osmia.itests.harness.Distribution;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The links, commands and flags on the Markdown pages exist. */
class ManualIT {

    private static final Path REPOSITORY = Path.of("").toAbsolutePath().getParent();
    private static final Path MANUAL = REPOSITORY.resolve("distribution/docs");

    @Test
    void everyLinkInTheRepositoryLeadsToAFileAndItsHeading() throws Exception {
        assertThat(deadLinks(REPOSITORY)).isEmpty();
    }

    @Test
    void everyLinkInTheArchiveLeadsToAFileOfTheArchive() throws Exception {
        assertThat(Page.read(Distribution.HOME.resolve("README.md")).links())
                .contains("doc/README.md", "examples/README.md", "CHANGELOG.md");
        assertThat(deadLinks(Distribution.HOME)).isEmpty();
    }

    @Test
    void everyPageOfTheManualIsInAnIndex() throws Exception {
        List<Page> pages = Page.below(MANUAL);
        List<Path> listed = pages.stream().filter(page -> page.file().endsWith("README.md"))
                .flatMap(index -> index.links().map(index::target))
                .toList();

        assertThat(pages).map(Page::file).filteredOn(file -> !listed.contains(file))
                .containsExactly(MANUAL.resolve("README.md"));
    }

    @Test
    void everyCommandAndFlagExists() throws Exception {
        CommandCheck check = new CommandCheck();
        Stream<Page> pages = Stream.concat(Stream.of(Page.read(REPOSITORY.resolve("README.md"))),
                Page.below(REPOSITORY.resolve("distribution")).stream());

        assertThat(pages.flatMap(page -> Stream
                .concat(page.codeBlocks().flatMap(check::inScript), spans(page).flatMap(check::inSpan))
                .map(unknown -> REPOSITORY.relativize(page.file()) + ": " + unknown))).isEmpty();
    }

    /** On the pages about {@code docker run}, a flag alone is one of the docker command. */
    private static Stream<String> spans(Page page) {
        return page.codeSpans().filter(span -> !span.startsWith("--")
                || !(page.file().endsWith("docker-run.md") || page.file().endsWith("rules/docker.md")));
    }

    @Test
    void theStackFileOfTheReadmeIsReadWithoutAWarning(@TempDir Path dir) throws Exception {
        Path file = Files.writeString(dir.resolve("stack.yml"), Page.read(REPOSITORY.resolve("README.md")).codeBlocks()
                .filter(block -> block.startsWith("services:")).findFirst().orElseThrow());

        Distribution.Result result = Distribution.osmia("stack", "config", "-c", file.toString());

        assertThat(result.err()).isEmpty();
        assertThat(result.out()).contains("image: nginx:1.30-alpine");
    }

    @Test
    void theStackFilesOfTheGuidesAreReadWithoutAWarning(@TempDir Path dir) throws Exception {
        for (String guide : List.of("services.md", "updates.md", "networks.md", "https.md", "placement.md",
                "priorities.md")) {
            assertThat(Page.read(MANUAL.resolve(guide)).codeBlocks().filter(block -> block.startsWith("services:")))
                    .isNotEmpty().allSatisfy(block -> {
                        Path file = Files.writeString(dir.resolve("stack.yml"), block);
                        assertThat(CommandInJvm.run("", dir.resolve("none"), "stack", "config", "-c", file.toString())
                                .err())
                                .isEmpty();
                    });
        }
    }

    @ParameterizedTest
    @CsvSource({"write-an-executor.md, executor/src/main/java/FileExecutor.java",
        "developing-plugins.md, constraint/src/main/java/TierConstraints.java"})
    void theClassOnAPageIsThatOfTheArchetype(String page, String file) throws Exception {
        String source = Files.readString(
                REPOSITORY.resolve("bundles/sdk/archetype/src/main/resources/archetype-resources").resolve(file));

        assertThat(MANUAL.resolve(page)).content().containsIgnoringWhitespaces(
                source.substring(source.indexOf("@Component")).replace("${artifactId}", "sample"));
    }

    @Test
    void everyFieldAndMethodOfSwarmKitsProtocolHasAComment() throws Exception {
        Pattern uncommented = Pattern.compile("(?m)^(?! *//).*\\n +(rpc .*|(?!option )\\w[\\w.<>, ]* \\w+ = \\d+.*)");
        try (Stream<Path> files = Files.list(REPOSITORY.resolve("bundles/base/wire/src/main/proto/api"))) {
            assertThat(files).isNotEmpty().allSatisfy(file -> assertThat(
                    uncommented.matcher(Files.readString(file)).results().map(found -> found.group(1))).isEmpty());
        }
    }

    @Test
    @DisabledIfSystemProperty(named = "osmia.reference.write", matches = "true")
    void wrongOutputsAndFailedCommandsAreFound(@TempDir Path dir) throws Exception {
        Transcript transcript = new Transcript(dir.resolve("a.md"),
                command -> new Distribution.Result(command.equals("ls") ? 0 : 1, "web  2/3  7 seconds ago\n", ""));

        transcript.playBlock("$ ls\nweb 2/3 1 minute ago\n$ rm\n$ echo $?\n1\n");
        assertThatThrownBy(() -> transcript.playBlock("$ ls\nweb 3/3 7 seconds ago\n")).hasMessageContaining("3/3");
        assertThatThrownBy(() -> transcript.playBlock("$ rm\n")).hasMessageContaining("exit code of rm");
    }

    @Test
    void deadLinksAreFound(@TempDir Path dir) throws Exception {
        Files.writeString(dir.resolve("a.md"), """
                ## Files under `conf/`
                [alive](#files-under-conf), [no
                heading](a.md#files), [no file](b.md), [outside](..)
                """);

        assertThat(deadLinks(dir)).containsExactly("a.md: a.md#files", "a.md: b.md", "a.md: ..");
    }

    @Test
    void unknownCommandsAndFlagsAreFound() throws Exception {
        CommandCheck check = new CommandCheck();

        assertThat(check.inScript("""
                sudo osmia service lst | grep --count web
                osmia service create --args --one --name web \\
                    --replica=2 nginx --of-the-program
                TOKEN=$(osmia node --join-addr a:1 --joint b)
                osmia task exec -ix web.1 ls -l
                """)).containsExactly("osmia service lst", "osmia service create --replica", "osmia node --joint",
                "osmia task exec -x");
        assertThat(Stream.of("--wait", "--waiting", "node rm --wait").flatMap(check::inSpan))
                .containsExactly("--waiting", "osmia node rm --wait");
    }

    private static List<String> deadLinks(Path root) throws Exception {
        return Page.below(root).stream().flatMap(page -> page.deadLinks(root)).toList();
    }
}
