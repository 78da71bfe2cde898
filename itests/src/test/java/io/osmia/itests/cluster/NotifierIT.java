package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.broken.ScriptedNotifier;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.problems.Operator;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@LongTest
class NotifierIT {

    private static final String COMPONENT = """
            <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.4.0" name="scripted">
              <implementation class="io.osmia.itests.broken.ScriptedNotifier"/>
              <service><provide interface="io.osmia.api.notification.Notifier"/></service>
            </scr:component>""";

    @TempDir(factory = OnDisk.class)
    Path dir;

    @Test
    void aNotifierHearsProblemsAndEventsAndIsSetAsideOnlyWhenItHangs() throws Exception {
        // Other tests in this JVM install the same notifier.
        System.clearProperty(ScriptedNotifier.HEARD);
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Operator operator = new Operator(cluster.found("m1"));
            operator.runs("service create --name web --wait osmia/host sleep 1000");
            var processes = cluster.processes();
            operator.runs("plugin install", jar("1.0.0"));
            operator.runs("service create --name picky --constraint node.labels.a==b osmia/host true");
            awaitHeard("code=tasks-waiting");
            operator.runs("secret create password", Files.writeString(dir.resolve("password"), "sesame").toString());
            awaitHeard("name=password, action=create");

            operator.runs("alert add throwing sesame --notifier scripted --ping 1s");
            operator.awaits("problem ls", "alert-failing +throwing .*IllegalStateException: .the address");
            assertThat(operator.runs("alert ls") + operator.runs("plugin ls") + operator.manager().logText()
                    + System.getProperty(ScriptedNotifier.HEARD)).doesNotContain("sesame").hasSizeLessThan(1 << 20);
            operator.runs("alert rm throwing");
            operator.runs("service rm picky");
            awaitHeard("ended=[Problem[code=tasks-waiting");

            operator.runs("alert add hanging hang --notifier scripted --ping 1s");
            operator.awaits("problem ls", "plugin-set-aside +scripted .*did not return");
            assertThat(cluster.processes()).isEqualTo(processes);
        }
    }

    private static void awaitHeard(String text) {
        Awaitility.await().atMost(Node.SOON)
                .untilAsserted(() -> assertThat(System.getProperty(ScriptedNotifier.HEARD)).contains(text));
    }

    private String jar(String version) throws IOException {
        return Files
                .write(dir.resolve(version + ".jar"), PluginJars.with(PluginJars.shipped("osmia-strategy-random.jar"),
                        Map.of("Bundle-SymbolicName", "scripted", "Bundle-Version", version, "Osmia-Plugin",
                                "notifier;name=scripted",
                                "Osmia-Spi", "[1.0,2)", "Service-Component", "scripted.xml", "DynamicImport-Package",
                                "*"),
                        Map.of("scripted.xml", COMPONENT.getBytes(StandardCharsets.UTF_8),
                                PluginJars.entry(ScriptedNotifier.class), PluginJars.code(ScriptedNotifier.class))))
                .toString();
    }
}
