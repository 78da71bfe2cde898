package io.osmia.itests.problems;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.LongTest;
import io.osmia.itests.broken.ScriptedAddOn;
import io.osmia.itests.broken.ScriptedNotifier;
import io.osmia.itests.cluster.PluginJars;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Faketime;
import io.osmia.itests.harness.Node;
import io.osmia.itests.volumes.VolumeHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The problems that components report to the leader, so that a new leader has to find each of them again. */
@LongTest
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class ReportedAlertsIT extends AlertScenario {

    private static final String COMPONENTS = """
            <components xmlns:scr="http://www.osgi.org/xmlns/scr/v1.4.0">
              <scr:component name="scripted" init="1">
                <implementation class="io.osmia.itests.broken.ScriptedAddOn"/>
                <service><provide interface="io.osmia.client.plugin.Controller"/></service>
              </scr:component>
              <scr:component name="notifier">
                <implementation class="io.osmia.itests.broken.ScriptedNotifier"/>
                <service><provide interface="io.osmia.api.notification.Notifier"/></service>
              </scr:component>
            </components>""";
    private static final String METATYPE = """
            <MetaData>
              <OCD id="c"><AD id="mode" type="String"/></OCD>
              <Designate pid="scripted"><Object ocdref="c"/></Designate>
            </MetaData>""";

    /** Longer than any component needs for its first report to a new leader, with the time until an end is sent. */
    private static final Duration TAKEOVER = Duration.ofSeconds(45);

    private final List<Path> obstacles = new ArrayList<>();

    @Test
    void eachProblemArrivesOnceAndEndsOnceOverAKilledLeader() throws Exception {
        try (PrivateDocker engine = PrivateDocker.start();
                PrivateDocker other = PrivateDocker.start();
                Cluster cluster = Cluster.inJvm(dir)) {
            Node first = foundLongAgo(cluster);
            configure("m2", "executor.docker", "host = " + engine.host());
            operator = new Operator(cluster.joinManager("m2", "--executor", "docker"));
            cluster.joinManager("m3", "--availability", "drain");
            cluster.leadBy(first);
            addAlerts();
            breakPlugins();
            breakVolumes(cluster, other);
            breakBackups();
            Node worker = breakAMachine(cluster);
            breakRoutes(engine.image());
            awaitAll("+");
            awaitRecords();

            cluster.leadBy(first).kill();
            List<String> ends = provoked("-").stream().filter(end -> !end.contains("controller-stuck")).toList();
            Awaitility.await("only the thread of the controller has ended").during(TAKEOVER)
                    .atMost(TAKEOVER.plusSeconds(10))
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(
                            () -> assertThat(receivers.heard().get("webhook")).doesNotContainAnyElementsOf(ends));

            repair(first, worker);
            awaitAll("-");
            assertOnce();
        }
    }

    /** A root lasts 7,300 days. */
    private Node foundLongAgo(Cluster cluster) throws Exception {
        Node first = Faketime.shift(cluster.add("m1", "--availability", "drain").inJvm(false), "-7270d").start();
        new Operator(first).runs("cluster certificate anna --role viewer --expires 24h",
                dir.resolve("anna").toString());
        first.terminate();
        provoked.addAll(List.of("root-ending root", "certificate-ending anna"));
        return first.withoutEnvironment("LD_PRELOAD").flag("--force-new-cluster").start()
                .withoutFlag("--force-new-cluster");
    }

    private void breakBackups() throws Exception {
        String key = Distribution.run(Map.of(), List.of("sh", "-c", "age-keygen | age-keygen -y")).out().strip();
        operator.runs("cluster update --backup-keep 1 --backup-age " + key, "--backup-schedule", "@every 30m");
        operator.runs("cluster backup now");
        obstructBackups("m2", Duration.ofMinutes(40));
        obstructBackups("m3", Duration.ofHours(2));
        provoked.addAll(List.of("backup-failed m2", "backup-stale m3"));
        provoke("backup-not-copied backups", "cluster update --backup-folder " + dir.resolve("copies"));
    }

    /** Puts a folder in the place of the next unfinished backup, and gives the last one this age. */
    private void obstructBackups(String manager, Duration age) throws IOException {
        try (Stream<Path> files = Files.list(dir.resolve(manager + "/backups"))) {
            Path last = files.filter(file -> file.getFileName().toString().startsWith("2")).findFirst().orElseThrow();
            String cluster = last.getFileName().toString().split("-", -1)[1];
            obstacles.add(Files.createDirectories(last.resolveSibling(".part-" + cluster + "-new.age/obstacle")));
            String time =
                    DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmm").format(LocalDateTime.now(ZoneOffset.UTC).minus(age));
            Files.move(last, last.resolveSibling(time + last.getFileName().toString().substring(time.length())));
        }
    }

    private void breakPlugins() throws IOException {
        Path jar = Files.write(dir.resolve("scripted.jar"), PluginJars.with(
                PluginJars.shipped("osmia-strategy-random.jar"),
                Map.of("Bundle-SymbolicName", "scripted", "Osmia-Plugin", "controller,notifier;name=scripted",
                        "Osmia-Spi", "[1.0,2)", "Service-Component", "scripted.xml", "DynamicImport-Package", "*"),
                Map.of("scripted.xml", COMPONENTS.getBytes(UTF_8), "OSGI-INF/metatype/c.xml", METATYPE.getBytes(UTF_8),
                        PluginJars.entry(ScriptedAddOn.class), PluginJars.code(ScriptedAddOn.class),
                        PluginJars.entry(ScriptedNotifier.class), PluginJars.code(ScriptedNotifier.class))));
        operator.runs("plugin install --all", jar.toString());
        provoke("controller-stuck scripted", "plugin set scripted mode=hang");
        operator.awaits("problem ls", "the script says hang");
        provoke("controller-failed scripted", "plugin set scripted mode=throw");
        provoke("plugin-set-aside scripted", "alert add hanging hang --notifier scripted --ping 1s");
    }

    private void breakVolumes(Cluster cluster, PrivateDocker engine) throws Exception {
        String sleeper = " --no-resolve-image --stop-signal KILL --wait " + engine.image() + " sleep 1000";
        configure("holder", "executor.docker", "host = " + engine.host());
        Node holder = cluster.joinWorker("holder", "--executor", "docker");
        operator.runs("node pause m2");
        operator.runs("service create --name db --volume data:/etc" + sleeper);
        operator.runs("service create --name kept --volume kept:/etc" + sleeper);
        operator.runs("service scale db=0");
        Awaitility.await("the container is gone").atMost(Node.SOON)
                .until(() -> !engine.get("/containers/json?all=1").contains("db.1"));
        VolumeHosts.deleteVolume(engine, "data");
        provoke("task-without-data db", "service scale db=1");
        operator.awaits("problem ls", "task-without-data");
        holder.terminate();
        operator.runs("node activate m2");
        provoke("node-kept holder", "plugin set retire minutes=1");
        provoke("volume-backup-failed files", "service create --name files --volume files:/data --backup @yearly"
                + " --backup-command false --constraint node.hostname==m2" + sleeper);
        assertThat(operator.tries("volume backup files.1").code()).isNotZero();
    }

    private Node breakAMachine(Cluster cluster) throws Exception {
        configure("w", "space", """
                disk.reserve.percent = 100
                disk.reserve.bytes = 1000T
                memory.reserve.percent = 100
                memory.reserve.bytes = 1000T
                """);
        Node worker = cluster.newcomer("w", cluster.tokens().getWorker(), "--availability", "drain");
        Faketime.shift(worker.inJvm(false), "+2m").launch();
        provoked.addAll(List.of("disk-full w", "memory-low w", "clock-off w"));
        return worker;
    }

    /** Without a contact, the leader orders no certificate. */
    private void breakRoutes(String image) {
        operator.runs("route enable --no-proxy --directory https://" + receivers.alertmanager);
        // With --route, the nodes would build the ingress network on the machine of the test.
        operator.runs("secret create routes --driver acme --opt content=traefik");
        provoke("route-failing shop", "service create --name shop --replicas 0 --no-resolve-image"
                + " --label traefik.http.routers.shop.tls.certresolver=any"
                + " --label traefik.http.routers.shop.tls.domains[0].main=*.shop.invalid " + image);
        provoke("certificate-failing tls", "secret create tls --driver acme --opt names=shop.invalid");
        provoke("secret-unavailable tls", "service create --name proxy --secret tls --no-resolve-image " + image);
    }

    private void repair(Node first, Node worker) throws Exception {
        for (Path obstacle : obstacles) {
            Files.delete(obstacle);
        }
        Files.createDirectory(dir.resolve("copies"));
        operator.runs("cluster update --backup-keep 2"); // other settings end the pause after a failure
        operator.tries("plugin remove --all --on-failure continue scripted"); // two nodes are away
        first.launch();
        worker.terminate();
        configure("w", "space", "");
        worker.withoutEnvironment("LD_PRELOAD").launch();
        List.of("service rm db kept files shop proxy", "secret rm tls", "node rm --force holder", "alert rm hanging",
                "cluster certificate --revoke anna", "cluster update --rotate-ca")
                .forEach(operator::runs);
    }
}
