package io.osmia.itests.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.client.OsmiaClient;
import io.osmia.itests.LongTest;
import io.osmia.itests.broken.ScriptedAddOn;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.wire.swarmkit.Resource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** One jar with a controller, a command and settings, on two managers and a worker. */
@ExtendWith(SharedCluster.class)
class ControllersAndCommandsIT {

    private static final String COMPONENT = """
            <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.4.0" name="scripted" init="1">
              <implementation class="io.osmia.itests.broken.ScriptedAddOn"/>
              <service>
                <provide interface="io.osmia.client.plugin.Controller"/>
                <provide interface="io.osmia.client.plugin.Command"/>
              </service>
            </scr:component>""";
    private static final String METATYPE = """
            <MetaData>
              <OCD id="c">
                <AD id="mode" type="String"/>
                <AD id="count" type="Integer" min="1" max="9" default="3" description="How many."/>
                <AD id="token" type="Password"/>
              </OCD>
              <Designate pid="scripted"><Object ocdref="c"/></Designate>
            </MetaData>""";

    @TempDir(factory = OnDisk.class)
    static Path dir;

    private static Cluster cluster;
    private static Node first;
    private static Node second;
    private static Node worker;

    @BeforeAll
    static void start() throws Exception {
        System.clearProperty("scripted.released");
        cluster = Cluster.inJvm(dir);
        first = cluster.found("m1");
        second = cluster.joinManager("m2");
        worker = cluster.joinWorker("w1");
        Path jar = Files.write(dir.resolve("scripted.jar"), PluginJars.with(
                PluginJars.shipped("osmia-strategy-random.jar"),
                Map.of("Bundle-SymbolicName", "scripted", "Osmia-Plugin", "controller,command;name=scripted",
                        "Osmia-Spi", "[1.0,2)", "Osmia-Needed-With", "scripted.run", "Service-Component",
                        "scripted.xml",
                        "DynamicImport-Package", "*"),
                Map.of("scripted.xml", COMPONENT.getBytes(UTF_8), "OSGI-INF/metatype/c.xml", METATYPE.getBytes(UTF_8),
                        PluginJars.entry(ScriptedAddOn.class), PluginJars.code(ScriptedAddOn.class))));
        cluster.awaitAllReady();
        out("plugin", "install", "--all", jar.toString());
        out("cluster", "certificate", "vera", dir.resolve("vera").toString(), "--role", "viewer");
        assertThat(runs(OsmiaClient.over(first.channel()))).as("runs before the controller is needed").isEmpty();
    }

    @AfterAll
    static void stop() {
        System.setProperty("scripted.released", "true");
        cluster.close();
    }

    private static String out(String... words) {
        Distribution.Result result = cluster.leader().cli(words);
        assertThat(result.code()).as(result.err()).isZero();
        return result.out();
    }

    private static List<Resource> runs(OsmiaClient client) {
        return client.linearizable().resources("scripted.run").list();
    }

    private static void soon(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Node.SOON).ignoreExceptions().untilAsserted(assertion);
    }

    @Test
    void aCommandHasHelpTablesAndCompletionAtTheCommandLineAndInTheShell() throws Exception {
        assertThat(out("--help")).containsPattern("scripted +Is 100% a test");
        assertThat(out("help", "scripted", "save")).contains("--from");
        assertThat(out("completion", "fish")).contains("scripted save' -l from");
        assertThat(second.installedCli("scripted", "ls", "-q", "a", "b").out()).isEqualTo("a\nb\n");
        assertThat(out("scripted", "ls", "--format", "json", "abc")).contains("\"its_length\": \"3\"");
        assertThat(out("shell", "scripted ls b a | sort word | get word")).isEqualTo("a\nb\n");
        assertThat(first.cli("scripted", "ls", "--format", "xml").code()).isEqualTo(2);
        assertThat(first.cli("scripted", "get").code()).isEqualTo(2);
        assertThat(first.cli("scriptet").err()).contains("did you mean", "scripted");
    }

    @Test
    void aCommandReadsTheUsersFileAndRunsBuiltInCommands() throws Exception {
        String file = Files.writeString(dir.resolve("text"), "\ufeffa\r\nb").toString();
        assertThat(first.cli("shell", "scripted save --from " + file).err()).contains("reads no file");

        out("scripted", "save", "--from", file);

        assertThat(OsmiaClient.over(first.channel()).linearizable().configs().get("saved").getSpec().getData()
                .toStringUtf8()).isEqualTo("a\nb");
        assertThat(first.cli("scripted", "save", "--from", file).err()).contains("already exists");
    }

    @Test
    void aCommandCallsAsItsUser() throws Exception {
        Distribution.Result refused = first.cli("scripted", "register", "--host", first.remoteAddress(),
                "--certificates", dir.resolve("vera").toString());

        assertThat(refused.err()).contains("this certificate does not allow that");
        assertThat(second.cli("scripted", "register").err()).isEmpty();
    }

    @Test
    void aCommandThatFailsOrFloodsIsNamedAndSetAsideForItsUser() throws Exception {
        Node leader = cluster.leader();
        for (int run = 0; run < 3; run++) {
            assertThat(leader.cli("scripted", "nonsense").err()).contains("command scripted@",
                    "a row does not have a cell");
        }
        assertThat(leader.cli("scripted", "nonsense").err()).contains("is disabled");
        assertThat(leader.cli("scripted", "nonsense", "--host", leader.remoteAddress(), "--certificates",
                dir.resolve("vera").toString()).err()).contains("a row does not have a cell");
        assertThat(leader.cli("scripted", "flood").err()).contains("it prints more than 16 MiB");
        assertThat(out("plugin", "ls")).contains("command scripted@");
        out("scripted", "ls");
    }

    @Test
    void settingsAreCheckedAndReachAllNodes() {
        assertThat(first.cli("plugin", "set", "scripted", "count=10").err()).contains("1 or more, at most 9, not '10'");
        assertThat(first.cli("plugin", "set", "scripted", "cuont=1").err())
                .contains("cuont of plugin scripted does not exist");
        assertThat(first.cli("plugin", "set", "nothing", "count=1").err()).contains("no plugin nothing");

        out("plugin", "set", "scripted", "count=7");

        assertThat(out("scripted", "get", "count")).isEqualTo("7\n");
        assertThat(out("plugin", "settings", "scripted"))
                .containsPattern("count +7 +3 +Integer +How many.* 7 +cluster");
        soon(() -> assertThat(second.cli("scripted", "get", "count").out()).isEqualTo("7\n"));
        soon(() -> assertThat(filesWith(worker, "count=I\"7\"")).isNotEmpty());
        out("plugin", "set", "scripted", "count=");
        assertThat(out("scripted", "get", "count")).isEqualTo("null\n");
    }

    @Test
    void aSettingNamesASecretWhoseDataReachesNoFile() throws Exception {
        assertThat(first.cli("plugin", "set", "scripted", "token=plain").err()).contains("is a password");
        assertThat(first.cli("plugin", "set", "scripted", "token=secret:key").err()).contains("does not exist");
        out("secret", "create", "key", Files.writeString(dir.resolve("key"), "hunter2\n").toString());

        out("plugin", "set", "scripted", "token=secret:key");

        assertThat(out("scripted", "get", "token")).isEqualTo("hunter2\n");
        assertThat(out("plugin", "settings", "scripted")).contains("secret:key");
        assertThat(out("shell", "scr:info scripted")).contains("secret:key").doesNotContain("hunter2");
        assertThat(out("shell", "inspect cap service")).contains("secret:key").doesNotContain("hunter2");
        assertThat(cluster.leader().cli("scripted", "parse").err()).contains("secret:key").doesNotContain("hunter2");
        out("plugin", "set", "scripted", "mode=throw");
        soon(() -> assertThat(out("plugin", "ls")).contains("on purpose, with secret:key"));
        out("plugin", "set", "scripted", "mode=");
        assertThat(filesWith(cluster.leader(), "hunter2")).isEmpty();
        out("secret", "rm", "key");
        out("secret", "create", "key", Files.writeString(dir.resolve("key"), "next").toString());
        soon(() -> assertThat(out("scripted", "get", "token")).isEqualTo("next\n"));
    }

    private static String filesWith(Node node, String text) throws Exception {
        return Distribution.run(Map.of(), List.of("grep", "-rlsF", text, node.stateDir().toString())).out();
    }

    @Test
    void aControllerFollowsTheLeadershipAndKeepsPrivateObjects() {
        OsmiaClient administrator = OsmiaClient.over(first.channel());
        out("plugin", "set", "scripted", "mode=follow");
        soon(() -> assertThat(cluster.leader().cli("status").out()).contains("the script says follow"));
        soon(() -> assertThat(out("audit")).containsPattern("scripted.*CreateResource"));
        int before = runs(administrator).size();

        cluster.leadBy(cluster.leader() == first ? second : first);

        soon(() -> assertThat(runs(administrator)).hasSizeGreaterThan(before).allMatch(Resource::hasPayload));
        try (OsmiaClient viewer = OsmiaClient.connect(dir.resolve("vera"))) {
            assertThat(runs(viewer)).isNotEmpty().noneMatch(Resource::hasPayload);
        }
    }

    @Test
    void problemsOutlastNewSettingsUntilTheControllerReportsAgain() {
        out("plugin", "set", "scripted", "mode=before");
        soon(() -> assertThat(out("problem", "ls")).contains("the script says before"));

        out("plugin", "set", "scripted", "mode=throw");
        // The leader does not notice each absence of the controller.
        for (int round = 0; round < 20; round++) {
            out("plugin", "set", "scripted", "count=" + (1 + round % 2));
        }

        soon(() -> assertThat(out("problem", "ls")).contains("controller-failed"));
        assertThat(out("problem", "ls")).contains("the script says before");
        out("plugin", "set", "scripted", "mode=", "count=");
        soon(() -> assertThat(out("problem", "ls")).doesNotContain("the script says before", "controller-failed"));
    }

    @Test
    void aControllerThatThrowsIsNamedUntilItWorks() {
        out("plugin", "set", "scripted", "mode=throw");
        soon(() -> assertThat(out("plugin", "ls")).contains("NoClassDefFoundError: on purpose"));
        out("plugin", "set", "scripted", "mode=");
        assertThat(out("plugin", "ls")).doesNotContain("on purpose");
    }

    @Test
    @LongTest
    void aControllerThatDoesNotEndIsNamedAndItsSuccessorRuns() {
        out("plugin", "set", "scripted", "mode=hang");
        soon(() -> assertThat(first.cli("status").out()).contains("the script says hang"));
        out("plugin", "set", "scripted", "mode=after");
        soon(() -> assertThat(first.cli("status").out()).contains("the script says after", "does not stop"));
    }
}
