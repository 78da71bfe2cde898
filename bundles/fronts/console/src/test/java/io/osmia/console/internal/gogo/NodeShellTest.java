package io.osmia.console.internal.gogo;

import static io.osmia.wire.ClientRole.OPERATOR;
import static io.osmia.wire.ClientRole.VIEWER;
import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Command lines in a node's shell: pipes, roles, completion. */
class NodeShellTest {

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

    @Test
    void aLoopOverATableLeavesOutItsHeader() throws IOException {
        assertThat(consoles.run(OPERATOR, "service ls | where name=db | get id name | each { echo $it }").out())
                .isEqualTo("id2  db\n");
    }

    @Test
    void whereComparesNumbers() throws IOException {
        manager.addService("id3", "5");
        manager.addService("id4", "20");
        assertThat(consoles.run(OPERATOR, "service ls | where name>=5 name<20 | get id").out()).isEqualTo("id3\n");
        assertThat(consoles.run(VIEWER, "service ls | where name>5 | get id").out()).isEqualTo("id4\n");
        assertThat(consoles.run(VIEWER, "service ls | where 'name>100'").code()).isEqualTo(1);
        assertThat(consoles.run(VIEWER, "service ls | where 'replicas>many'").err()).contains("'many' is not a number");
    }

    @Test
    void aTableGoesThroughAPipeWithItsColumns() throws IOException {
        assertThat(consoles.run(VIEWER, "osmia:service ls | where NAME=web | get id"))
                .isEqualTo(new TestConsoles.Result(0, "id1\n", ""));
        assertThat(consoles.run(VIEWER, "service ls | where name!=web | get id name").out())
                .isEqualTo("ID   Name\n--   ----\nid2  db\n");
        assertThat(consoles.run(VIEWER, "service ls | sort name | get name").out()).isEqualTo("db\nweb\n");
        assertThat(consoles.run(VIEWER, "service ls | where name=w* | count").out()).isEqualTo("1\n");
    }

    @Test
    void headAndTailPassOnRows() throws IOException {
        assertThat(consoles.run(VIEWER, "service ls | sort name | head 1 | get name").out()).isEqualTo("db\n");
        assertThat(consoles.run(VIEWER, "service ls | sort name | tail 1 | get name").out()).isEqualTo("web\n");
        assertThat(consoles.run(VIEWER, "service ls | tail +3 | count").out()).isEqualTo("2\n");
        assertThat(consoles.shown(VIEWER, "service ls | sort name | head 1")).contains("db").doesNotContain("web");
    }

    @Test
    void whereWarnsOfAValueThatNoRowCanHave() throws IOException {
        assertThat(consoles.run(OPERATOR, "service ls | where name!=$typo").err()).contains("keeps all rows",
                "variable");
        assertThat(consoles.run(VIEWER, "node ls | where managerstatus!=Leader").err()).contains("'REACHABLE *'");
        assertThat(consoles.run(OPERATOR, "k = [web db]; service ls | where name!=$k").err()).contains("list");

        assertThat(consoles.run(VIEWER, "service ls | where name!=cache").err()).isEmpty();
    }

    @Test
    void aVariableWithZeroIsFalse() throws IOException {
        assertThat(consoles.run(OPERATOR, "x = 0; if { $x } { echo yes } else { echo no }").out()).isEqualTo("no\n");
        assertThat(consoles.run(OPERATOR, "x = 1; if { $x } { echo yes } else { echo no }").out()).isEqualTo("yes\n");
    }

    @Test
    void sizesAreSortedByTheirValue() throws IOException {
        manager.addService("id3", "96 KiB");
        manager.addService("id4", "2.0 MiB");

        assertThat(consoles.run(VIEWER, "service ls | sort -r name | get name").out())
                .isEqualTo("2.0 MiB\n96 KiB\nweb\ndb\n");
    }

    @Test
    void aPercentageIsNoExpression() throws IOException {
        assertThat(consoles.run(OPERATOR, "echo 50% cpu=70%,max=2 '5%' \"6%\" %(7%4)").out())
                .isEqualTo("50% cpu=70%,max=2 5% 6% 3\n");
    }

    @Test
    void textGoesThroughAPipeToo() throws IOException {
        assertThat(consoles.run(VIEWER, "osmia:service ls | grep w.b").out()).startsWith("id1").hasLineCount(1);
        assertThat(consoles.run(VIEWER, "service ls | grep nothing").code()).isEqualTo(1);
        assertThat(consoles.run(VIEWER, "service ls | head 2 | count --lines").out()).isEqualTo("2\n");
    }

    @Test
    void aFilterPassesNoEscapeSequenceToATerminal() throws IOException {
        String line = "echo 'a\u001b[2J' | ";
        assertThat(consoles.shown(OPERATOR, line + "grep a")).contains("a\\x1b[2J");
        assertThat(consoles.shown(OPERATOR, line + "head 1")).contains("a\\x1b[2J");
        assertThat(consoles.run(OPERATOR, line + "grep a").out()).isEqualTo("a\u001b[2J\n");
    }

    @Test
    void whatIsNoTableIsNotTakenForOne() throws IOException {
        assertThat(consoles.run(VIEWER, "version | get name").err()).contains("the command before it printed none");
        assertThat(consoles.run(VIEWER, "service ls | get nothing").err()).contains("no column 'nothing'", "Name");
        assertThat(consoles.run(VIEWER, "get name").err()).contains("put it after a pipe");
    }

    @Test
    void theExitCodeIsThatOfTheLastCommand() throws IOException {
        assertThat(consoles.run(OPERATOR, "service ls; service inspect nobody").code()).isEqualTo(1);
        assertThat(consoles.run(OPERATOR, "service inspect nobody; service ls").code()).isZero();
        assertThat(consoles.run(OPERATOR, "service inspect nobody && version").out()).isEmpty();
        assertThat(consoles.run(VIEWER, "service rm web || quickstart || service ls | count").out()).isEqualTo("2\n");
        assertThat(consoles.run(OPERATOR, "service ls --nonsense").code()).isEqualTo(2);
        assertThat(consoles.run(OPERATOR, "nonsense").code()).isEqualTo(2);
        assertThat(consoles.run(OPERATOR, "service 'ls").err()).contains("not understood");
    }

    @Test
    void aLineWhoseOutputIsSeenFitsTheTerminal() throws IOException {
        String id = "abcdefghijklmnopqrstuvwx1";
        manager.addService(id, "long");
        assertThat(consoles.shown(VIEWER, "service ls")).contains("abcdefghijkl  long").doesNotContain(id);
        assertThat(consoles.shown(VIEWER, "service ls | get id")).contains(id);
        assertThat(consoles.run(VIEWER, "service ls").out()).contains(id);
    }

    @Test
    void withoutALineThoseOfTheInputAreRun() throws IOException {
        assertThat(consoles.run(VIEWER, "", "service ls | count\nversion\n").out()).startsWith("2\nosmia ");
    }

    @Test
    void aSessionGoesOnAfterACommandWasInterrupted() throws Exception {
        TestConsoles.Result result = consoles.interrupted(OPERATOR, "version");
        assertThat(result.out()).startsWith("waits\n").contains("osmia version");
        assertThat(result.err()).isEqualTo("osmia: interrupted\n");
    }

    @Test
    void aViewerChangesNothing() throws IOException {
        TestConsoles.Result result = consoles.run(VIEWER, "service rm web");
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err()).isEqualTo(
                "osmia: 'service rm' needs the role operator, and you have the role viewer\n");
        assertThat(manager.services).hasSize(2);
        assertThat(consoles.run(OPERATOR, "service rm web").code()).isZero();
        assertThat(manager.services).hasSize(1);
    }

    @Test
    void aViewerMayAskForHelp() throws IOException {
        assertThat(consoles.run(VIEWER, "service rm --help").out()).contains("Usage: osmia service rm");
        assertThat(consoles.run(VIEWER, "help service ls").out()).contains("Usage: osmia service ls", "--format");
        assertThat(consoles.run(VIEWER, "help").out()).contains("where", "service", "'exit' or Ctrl-D leaves")
                .doesNotContain("quickstart");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "x = 5",
        "service = web",
        "$x",
        "get $x",
        "(service ls)",
        "get (service ls)",
        "{ service ls }",
        "[a b]",
        "5 getClass",
        "'web' getClass",
        "\"web\" getClass",
        "true getClass",
        "NaN getClass",
        "service ls | 5 getClass",
        "grep \"$(service rm web)\"",
        "grep \"%(1+1)\"",
        "grep `service rm web`",
        "service ls &",
        "service ls |& grep web",
        "service ls > /tmp/osmia-viewer",
        "service ls 2> /tmp/osmia-viewer",
        "service ls < /etc/passwd",
        "service ls >| x",
        "service ls <<< $x",
        "get ~",
        "get {a,b}",
        "get \\$x"
    })
    void aViewerHasNoneOfTheLanguage(String line) throws IOException {
        TestConsoles.Result result = consoles.run(VIEWER, line);
        assertThat(result.code()).isNotZero();
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).containsAnyOf("needs the role operator", "no command", "not understood");
        assertThat(Path.of("/tmp/osmia-viewer")).doesNotExist();
        assertThat(manager.services).hasSize(2);
    }

    @Test
    void anOperatorHasIt() throws IOException {
        assertThat(consoles.run(OPERATOR, "x = (service ls | get name); $x contains web").out()).isEqualTo("true\n");
    }

    @Test
    void nobodyReadsOrWritesFilesOfTheNode() throws IOException {
        Path file = folder.resolve("file");
        Files.writeString(file, "secret\n");
        assertThat(consoles.run(OPERATOR, "service ls > " + file).err()).contains("reads and writes no files");
        assertThat(file).hasContent("secret");
        assertThat(consoles.run(OPERATOR, "grep s < " + file).out()).isEmpty();
        assertThat(consoles.run(VIEWER, "node ls @" + file).err()).contains("@" + file).doesNotContain("secret");
        consoles.with("acme", "look", "viewer");
        assertThat(consoles.run(OPERATOR, "look " + folder + "/*").out()).doesNotContain("/file");
    }

    @Test
    void aCommandWithoutRoleIsForNobody() throws IOException {
        consoles.with("acme", "wipe", "").with("acme", "look", "viewer").with("acme", "turn", "operator");
        assertThat(consoles.run(OPERATOR, "acme:wipe all").err()).contains("'acme:wipe' has no role");
        assertThat(consoles.run(OPERATOR, "wipe all").err()).contains("'acme:wipe' has no role");
        assertThat(consoles.run(OPERATOR, "quickstart").err()).contains("'quickstart' cannot run");
        assertThat(consoles.run(OPERATOR, "node leave").err()).contains("'osmia node leave' cannot run");
        assertThat(consoles.run(VIEWER, "look here").out()).isEqualTo("called with [here]\n");
        assertThat(consoles.run(VIEWER, "acme:turn it").err()).contains("needs the role operator");
        assertThat(consoles.run(OPERATOR, "acme:turn it").out()).isEqualTo("called with [it]\n");
    }

    @Test
    void theNodeIsTheOneThatIsAsked() throws IOException {
        assertThat(consoles.run(OPERATOR, "service ls --socket /tmp/other").err()).contains("--socket");
        assertThat(consoles.run(OPERATOR, "service ls --host h:1 --certificates /x").err()).contains("--host");
    }

    @Test
    void commandsAreCompleted() {
        assertThat(consoles.complete(VIEWER, "ser")).containsExactly("service");
        assertThat(consoles.complete(VIEWER, "osmia:ser")).containsExactly("osmia:service");
        assertThat(consoles.complete(VIEWER, "service", "l")).containsExactlyInAnyOrder("ls", "logs");
        assertThat(consoles.complete(OPERATOR, "osmia:service", "r")).containsExactly("restart", "rollback",
                "rebalance", "run",
                "runs", "rm");
        assertThat(consoles.complete(VIEWER, "service", "r")).containsExactly("runs");
        assertThat(consoles.complete(OPERATOR, "node", "le")).isEmpty();
        assertThat(consoles.complete(OPERATOR, "quick")).isEmpty();
        assertThat(consoles.complete(VIEWER, "help", "service", "i")).containsExactly("inspect");
    }

    @Test
    void flagsAndTheirValuesAreCompleted() {
        assertThat(consoles.complete(VIEWER, "service", "ls", "--fo")).containsExactly("--format");
        assertThat(consoles.complete(VIEWER, "service", "ls", "--format", "")).containsExactly("table", "json");
        assertThat(consoles.complete(OPERATOR, "node", "update", "--availability", "d")).containsExactly("drain");
        assertThat(consoles.complete(VIEWER, "service", "ls", "--so")).isEmpty();
    }

    @Test
    void namesOfObjectsAreCompleted() {
        assertThat(consoles.complete(VIEWER, "service", "inspect", "")).containsExactly("db", "web");
        assertThat(consoles.complete(OPERATOR, "service", "create", "--network", "")).containsExactly("back");
        assertThat(consoles.complete(VIEWER, "version", ";", "service", "ps", "w")).containsExactly("web");
        assertThat(consoles.complete(VIEWER, "service", "ls", "|", "wh")).containsExactly("where");
    }

    @Test
    void theLanguageHasItsCommandsForOperators() throws IOException {
        assertThat(consoles.run(OPERATOR, "echo a b").out()).isEqualTo("a b\n");
        assertThat(consoles.run(OPERATOR, "each [web db] { service inspect $it | grep '^Name' }").out())
                .matches("Name +: web\nName +: db\n");
        assertThat(
                consoles.run(OPERATOR, "if { service ls | where name=web | grep web } { echo yes } { echo no }").out())
                .endsWith("yes\n");
        TestConsoles.Result no = consoles.run(OPERATOR, "if { service ls | where name=x } { echo yes } { echo no }");
        assertThat(no.out()).endsWith("no\n");
        assertThat(no.code()).isZero();
        assertThat(consoles.run(OPERATOR, "try { service inspect none } { echo otherwise }").out())
                .isEqualTo("otherwise\n");
        assertThat(consoles.run(VIEWER, "echo a").err()).contains("'gogo:echo' needs the role operator");
    }

    @Test
    void errorsNameCommandsAsTheyAreTypedHere() throws IOException {
        assertThat(consoles.run(OPERATOR, "service inspect wbe").err())
                .isEqualTo("osmia: service wbe not found; did you mean 'web'? ('service ls' lists them)\n");
        assertThat(consoles.run(OPERATOR, "servcie ls").err())
                .isEqualTo("osmia: there is no command 'servcie'; did you mean 'service'? ('help' lists them)\n");
        assertThat(consoles.run(OPERATOR, "exec web").err()).contains("'exec'; did you mean 'task exec'? (");
        assertThat(consoles.run(OPERATOR, "osmia servcie ls").err()).contains("did you mean 'service'?");
        assertThat(consoles.run(OPERATOR, "service lss").err()).endsWith("(see 'service --help')\n");
    }

    @Test
    void aSessionHasThePromptOfItsNodeAndTheHistoryOfFormerOnes() throws IOException {
        assertThat(consoles.typed(OPERATOR, "version", "exit")).contains("node-1 osmia> ", "osmia version");
        String previousLine = "\u0010";
        assertThat(consoles.typed(OPERATOR, previousLine + previousLine, "exit")).contains("osmia version");
        assertThat(consoles.typed(VIEWER, previousLine + previousLine, "exit"))
                .contains("node-1 osmia (viewer)> ")
                .doesNotContain("osmia version");
        assertThat(folder.resolve("shell/history-operator")).isRegularFile().content().contains("version");
        assertThat(Files.getPosixFilePermissions(folder.resolve("shell/history-operator"))).hasSize(2);
    }

    @Test
    void aSecretIsTypedAtAPromptAndEndsWithCtrlD() throws Exception {
        consoles.answered("secret create pw", "Ctrl-D", "one\rtwä\u007fo\u0004\u0004");
        assertThat(manager.secrets.getFirst().getSpec().getData().toStringUtf8())
                .isEqualTo("one\ntwo");
    }

    @Test
    void anInterruptionEndsTheCommandAndItsCall() throws Exception {
        assertThat(consoles.interruptedAt(manager.watched, VIEWER, "events").err()).isEqualTo("osmia: interrupted\n");
        assertThat(manager.cancelled.await(60, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void afterAnInterruptionTheTerminalIsAtTheBeginningOfALine() throws Exception {
        assertThat(consoles.interruptedAtTerminal("id1\r\n", VIEWER, "events"))
                .contains("id1\r\n^C\r\nosmia: interrupted\r\nnode-1 osmia (viewer)> ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"events", "task exec t1 yes"})
    void aStreamEndsWhenNobodyReadsItsOutput(String command) throws Exception {
        manager.endless = true;
        assertThat(consoles.run(OPERATOR, command + " | head 2").out()).hasLineCount(2);
        assertThat(manager.cancelled.await(60, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void inputAfterTheEndOfAProgramGoesToTheShell() throws Exception {
        assertThat(consoles.typed(OPERATOR, "task exec -i t1 cat", "version", "exit"))
                .contains("there is no program cat", "osmia version");
    }

    @Test
    void aPastedLineRunsWithTheRightsOfTheSession() throws IOException {
        assertThat(consoles.run(VIEWER, "osmia service ls | count && osmia --version").out()).startsWith("2\nosmia ");
        assertThat(consoles.run(VIEWER, "osmia service rm web").err()).contains("needs the role operator");
        assertThat(consoles.run(VIEWER, "service remove web").err()).contains("needs the role operator");
        assertThat(consoles.run(VIEWER, "service list | get name").out()).contains("web");
        assertThat(consoles.run(VIEWER, "osmia source file").err()).contains("there is no command");
        assertThat(consoles.run(OPERATOR, "osmia quickstart").err()).contains("cannot run");
        assertThat(consoles.run(OPERATOR, "osmia --context other service rm web").code()).isEqualTo(2);
        assertThat(manager.services).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tail 1", "tail -1", "tail -n 1", "tail -n +4", "grep -E '^id[[:digit:]]+ +(web|www)'"})
    void filtersTakeTheFlagsOfUnix(String filter) throws IOException {
        assertThat(consoles.run(VIEWER, "service ls | sort name | " + filter).out()).startsWith("id1").hasLineCount(1);
    }

    @Test
    void columnsAreCompletedWithoutAChange() {
        assertThat(consoles.complete(VIEWER, "osmia service ls | where na".split(" "))).containsExactly("name=");
        assertThat(consoles.complete(VIEWER, "each (service ls | where name=x | get id re".split(" ")))
                .containsExactly("replicas");
        assertThat(consoles.complete(VIEWER, "service ls | get id name | sort ".split(" ", -1))).containsExactly("id",
                "name");
        assertThat(consoles.complete(OPERATOR, "service rm web | get n".split(" "))).isEmpty();
        assertThat(manager.services).hasSize(2);
    }
}
