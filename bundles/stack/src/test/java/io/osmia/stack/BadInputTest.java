package io.osmia.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.stack.internal.yaml.YamlNumbers;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BadInputTest {

    private static final String CLEAN = StackFolder.service("""
            environment:
              CITY: Zürich
              TEXT: |
                two
                lines
            """);

    private StackFolder folder;

    @BeforeEach
    void folder(@TempDir Path dir) {
        folder = new StackFolder(dir);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
    void aByteOrderMarkAndCrLfGiveTheResultOfTheCleanFile(String encoding) {
        byte[] saved = ("\ufeff" + CLEAN.replace("\n", "\r\n")).getBytes(Charset.forName(encoding));

        assertThat(
                folder.read(folder.write("a.yml", saved)).services().getFirst().getTask().getContainer().getEnvList())
                .containsExactly("CITY=Zürich", "TEXT=two\nlines\n");
        assertThat(folder.warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"a.yml, true", ".env, true", "web.env, true", "web.env, false"})
    void latin1IsRefusedWithFileAndLine(String file, boolean compose) {
        folder.compose = compose;
        folder.write("web.env", "");
        Path stack = folder.write("a.yml", StackFolder.service("env_file: web.env"));
        Path latin1 = folder.write(file, "\nPW=Zürich\n".getBytes(StandardCharsets.ISO_8859_1));

        assertThatThrownBy(() -> folder.read(stack)).hasMessageStartingWith(latin1 + ", line 2: this is not UTF-8")
                .hasMessageContaining("iconv").hasMessageNotContaining("PW=");
    }

    @Test
    void scalarsWithoutQuotesMeanWhatTheirKeyNeeds() {
        assertThat(folder.spec(
                "read_only: yes\nports: [22:22]\nuser: 1000\nlabels: {a: 7, b: true, c: no}\ncommand: [sleep, 010]"))
                .isEqualTo(folder.spec(
                        "read_only: true\nports: ['22:22']\nuser: '1000'\nlabels: [a=7, b=true, c=no]\ncommand: sleep 010"));
        assertThat(folder.warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1.10, 1.1", "022, 18", "0x10, 16", "1_000, 1000", "1.0, 1", "1e3, 1000", "+5, 5", "08, 8",
        "10000000.0, 1e+07",
        "12345678901234567890123, 1.2345678901234568e+22"})
    void aNumberThatDockerRewritesKeepsItsText(String written, String read) {
        assertThat(folder.container("labels: {a: " + written + ", b: '" + written + "'}").getLabelsMap())
                .containsEntry("a", written).containsEntry("b", written);
        assertThat(folder.warnings).isEmpty();
        assertThat(YamlNumbers.reprinted(written)).isEqualTo(read);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            enviroment: [A=b]                          | unknown key 'enviroment' in 'web'; did you mean 'environment'?
            replicas: 2                                | it belongs below services.NAME.deploy
            image: redis                               | the key 'image' is already in line 3
            deploy: {replicas: two}                    | 'replicas' must be a whole number
            deploy: {mode: global, replicas: 1}        | remove 'replicas'
            deploy: {restart_policy: {condition: always}} | one of none, on-failure, any, not 'always'
            deploy: {resources: {limits: {memory: 1,5g}}} | unknown key '5g'
            deploy: {resources: {limits: {cpus: '0,5'}}} | cpus:
            stop_grace_period: 10                      | invalid duration '10'
            read_only: maybe                           | true or false, not 'maybe'
            ports: 80:80                               | 'ports' needs a list
            ports: ['[::1]:80:80']                     | '[::1]' is not an IPv4 address or subnet
            ports: [{target: 80, host_ip: localhost}]  | 'localhost' is not an IPv4 address or subnet
            ports: ['80:99999']                        | not a number from 1 to 65535
            ports: ['1-65535:1-65535']                 | more than 20000 ports
            environment: [A: b]                        | put a string that contains ': '
            command: echo a: b                         | put a string that contains ': ' in quotes
            command: echo "open                        | the quote " is not closed
            hostname: {{.Node.Hostname}}               | begins with '{{' in quotes
            hostname: *.example.org                    | begins with '*' in quotes
            hostname: !important                       | begins with '!' in quotes
            hostname: ${OPEN                           | '${' is not closed
            hostname: ${NAME:?set it}                  | the variable NAME needs a value: set it
            volumes: [data:/data]                      | 'data' is not defined; add it to the top-level 'volumes'
            volumes: ['/a:b']                          | has to be an absolute path
            volumes: [{type: image, source: a, target: /a, image: {subpath: b}}] | a service cannot mount an image
            configs: [{source: a, mode: '288'}]        | 'mode' must be an octal number
            networks: [back]                           | 'back' is not defined
            env_file: none.env                         | there is no file none.env
            healthcheck: {test: [curl, localhost]}     | begins with CMD
            extends: web                               | forms a cycle
            """)
    void aMistakeIsNamedWithFileLineAndCause(String line, String cause) {
        assertThat(folder.problems(StackFolder.service(line))).startsWith("a.yml, line 4: ").contains(cause);
    }

    @Test
    void wrongCharactersAreNamed() {
        assertThat(folder.problems("services:\n\tweb:\n\t\timage: nginx"))
                .isEqualTo("a.yml, line 2: this line is indented with a tab; YAML needs spaces");
        assertThat(folder.problems(StackFolder.service("user: a\u0007")))
                .startsWith("a.yml, line 4: the control character U+0007");
        folder.spec("command: echo\u00a0a");
        assertThat(folder.warnings).singleElement().asString().startsWith("a.yml, line 4: there is a no-break space");
        assertThat(folder.problems(StackFolder.service("") + "---\nservices: {}"))
                .contains("line 5: a second document");
        assertThat(folder.problems("")).contains("there are no services");
        assertThat(folder.problems("some text")).contains("line 1: a stack file needs lines of the form");
    }

    @Test
    void oneRunNamesTheMistakesOfAllServices() {
        assertThat(folder.problems("services:\n  a: {}\n  b: {image: 'Not an image'}").lines()).satisfiesExactly(
                first -> assertThat(first).isEqualTo("a.yml, line 2: service a needs 'image'"),
                second -> assertThat(second).startsWith("a.yml, line 3: image: 'Not an image' is not"));
    }

    @Test
    void keysWithoutEffectAreNamedOnceWithTheirLine() {
        folder.read(folder.write("a.yml", """
                x-base: &base
                  image: nginx
                  privileged: true
                services:
                  a: *base
                  b:
                    <<: *base
                    restart: "no"
                    ports: [{target: 80, app_protocol: http}]
                    volumes: ["/a:/b:z"]
                volumes:
                  unused:
                """));

        assertThat(folder.warnings).containsExactly(
                "a.yml, line 9: these keys have no effect in a cluster: app_protocol (line 9), the mount option z (line 10), the unused 'unused' (line 12)",
                "a.yml, line 3: ignored, or not read as Compose reads it: privileged (line 3), restart: no (line 8);"
                        + " if this file is written for Compose, use --compose");
    }

    @Test
    void sizeNestingAliasesAndVariablesHaveLimits() {
        assertThat(folder.problems("#".repeat(3 << 20))).contains("larger than 2 MiB");
        assertThat(folder.problems("x-a: " + "[".repeat(100_000))).contains("nested more than 40 levels");
        assertThat(folder.problems(chain("x-0: &a0 x\n", "x-%2$d: &a%2$d [*a%1$d]\n")))
                .contains("nested more than 40 levels");
        assertThat(folder.problems(chain("x-0: &a0 x\n", "x-%2$d: &a%2$d [*a%1$d, *a%1$d]\n")))
                .contains("with its aliases expanded");
        assertThat(folder.problems("x-a: &a [*a]")).contains("this alias has no anchor");
        assertThat(folder.problems(StackFolder.service("user: " + "${A:-".repeat(5000) + "}".repeat(5000))))
                .contains("variables are nested");
        folder.write(".env", chain("A0=x\n", "A%2$d=$A%1$d$A%1$d\n"));
        assertThat(folder.problems(CLEAN)).contains(".env, line", "expands to more than 2 MiB");
    }

    private static String chain(String first, String next) {
        return first + IntStream.range(0, 100).mapToObj(i -> next.formatted(i, i + 1)).collect(Collectors.joining());
    }

    @Test
    void aMistypedOrMisplacedLabelIsRefused() {
        assertThat(folder.problems(StackFolder.service("deploy:\n  labels:\n    - osmia.update.canry=1")))
                .startsWith("a.yml, line 6").endsWith("did you mean 'osmia.update.canary'?");

        assertThat(folder.problems(StackFolder.service("labels:\n  osmia.update.canary: 1")))
                .startsWith("a.yml, line 5").contains("deploy.labels");
    }
}
