package io.osmia.stack;

import static org.assertj.core.api.Assertions.assertThat;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The expected values are those of {@code docker compose config}. */
class YamlTagsTest {

    private StackFolder folder;

    @BeforeEach
    void folder(@TempDir Path dir) {
        folder = new StackFolder(dir);
        folder.compose = true;
    }

    @ParameterizedTest
    @ValueSource(strings = {"!!merge <<: *base", "!!merge '<<': [*base]", "!<tag:yaml.org,2002:merge> <<: *base"})
    void aMergeKeyMayHaveItsTag(String merge) {
        Path file = folder.write("a.yml",
                "x-base: &base {A: a, B: b}\n" + StackFolder.service("environment:\n  " + merge + "\n  B: own"));

        assertThat(folder.read(file).services().getFirst().getTask().getContainer().getEnvList())
                .containsExactly("A=a", "B=own");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            !!null                                   | inherited
            !!null '~'                               | inherited
            !!str                                    | ``
            !!str null                               | null
            !!str 010                                | 010
            !!str True                               | True
            !!int 010                                | 8
            !!int '0x10'                             | 16
            !<tag:yaml.org,2002:int> 1_000           | 1000
            !!float '1.10'                           | 1.1
            !!float 0x10                             | 16
            !!float 10000000                         | 1e+07
            !!bool 'True'                            | true
            !!timestamp 2001-12-14                   | 2001-12-14 00:00:00 +0000 UTC
            !!timestamp 2001-1-4 1:2:3               | 2001-01-04 01:02:03 +0000 UTC
            !!timestamp 2001-12-14t21:59:43Z         | 2001-12-14 21:59:43 +0000 UTC
            !!timestamp 2001-12-14T21:59:43.10-05:00 | 2001-12-14 21:59:43.1 -0500 -0500
            !!binary "aGVs\\nbG8=\\n"                | hello
            !!binary JHtBfQ==                        | inherited
            """)
    void aTagDecidesTheTypeOfAScalar(String written, String read) {
        folder.environment.put("A", "inherited");

        assertThat(folder.container("environment:\n  A: " + written).getEnvList()).containsExactly("A=" + read);
    }

    @Test
    void tagsThatRepeatTheTypeChangeNothing() {
        assertThat(folder.spec("""
                command: !!seq [a, !!str b]
                read_only: !!bool true
                user: !!null
                labels: !!set {a}
                deploy: !!map {replicas: !!int 2, resources: {limits: {cpus: !!float 1}}}
                """)).isEqualTo(folder.spec("""
                command: [a, b]
                read_only: true
                labels: {a}
                deploy: {replicas: 2, resources: {limits: {cpus: 1}}}
                """));
    }

    @ParameterizedTest
    @ValueSource(strings = {"!!null s3cret", "!!null []", "!!int s3cret", "!!int 1.5", "!!int 08", "!!int ''",
        "!!int 99999999999999999999", "!!float s3cret", "!!bool yes", "!!timestamp 2001-13-14", "!!timestamp s3cret",
        "!!binary s3cret!", "!!binary /w==", "!!merge s3cret", "!!str {a: b}", "!!map [a]", "!!map s3cret",
        "!!seq {a: b}"})
    void aTagThatDoesNotFitIsRefusedWithItsLine(String written) {
        assertThat(folder.problems(StackFolder.service("environment:\n  A: " + written)))
                .startsWith("a.yml, line 5: the tag " + written.substring(0, written.indexOf(' ')) + " needs ")
                .doesNotContain("s3cret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"!s3cret", "!!s3cret", "! true"})
    void anotherTagIsTakenForATextWithoutItsQuotes(String written) {
        assertThat(folder.problems(StackFolder.service("user: " + written)))
                .isEqualTo("a.yml, line 4: this tag is not known; put a string that begins with '!' in quotes");
    }
}
