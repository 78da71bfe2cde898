package io.osmia.itests.kernel;

import static io.osmia.itests.kernel.Site.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.executor.TaskExit;
import io.osmia.itests.cluster.PluginJars;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Release;
import io.osmia.itests.volumes.PostgresImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The package with cgroup v2, modules that load on demand, a real shutdown and a power cut. Each case can run alone; their order only
 * saves boots. After a failed case the next one gets a new guest.
 */
@Tag("kernel")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KernelIT {

    private static final Path PACKAGE =
            Path.of(System.getProperty("osmia.kernel.package",
                    Distribution.HOME.resolveSibling("osmia.deb").toString()));
    private static final String UNIT = "/sys/fs/cgroup/system.slice/osmia.service";
    private static final String TASK = " osmia/host sh /media/task ";
    private static final String SLEEP = " osmia/host sleep infinity";
    private static final String GRACEFUL = " --stop-signal USR1 --restart-condition failure" + TASK + "graceful";
    private static final String IMAGE = " --no-resolve-image localhost/image ";

    private Site site;
    private Guest guest;

    /** Whether the guest has this build on Debian 13, and no fault. */
    private boolean usual;

    @RegisterExtension
    final AfterEachCallback cleanUp = context -> {
        usual &= context.getExecutionException().isEmpty();
        String name = context.getRequiredTestMethod().getName();
        try {
            Files.writeString(Site.LOGS.resolve(name + ".log"), site.osmia("task ls --all --no-trunc") + "\n"
                    + guest.report());
        } finally {
            String services = site.osmia("service ls --quiet").replace('\n', ' ');
            if (!services.isEmpty()) {
                site.osmia("service rm " + services);
            }
        }
    };

    @BeforeAll
    void startManager(@TempDir(factory = OnDisk.class) Path dir) throws Exception {
        site = new Site(dir);
        guest = new Guest(site);
        site.startManager();
        Files.copy(PACKAGE, dir.resolve("media/osmia.deb"));
    }

    @AfterAll
    void close() throws IOException {
        site.close();
    }

    @Test
    @Order(1)
    void upgradeKeepsTasksAndGivesThemTheirStopSignal() throws Exception {
        usual = false;
        guest.install("trixie", Release.last().home().resolveSibling("osmia.deb"));
        create("old", "--limit-memory 64m" + GRACEFUL);
        String process = process("old");
        // Stands in for systemd 258 and 259, which start the first process in the unit's own group.
        guest.sh("""
                mkdir /run/systemd/system/osmia.service.d
                printf '[Service]\\nRestart=no\\nExecStartPre=sh -c "echo 0 >%s/cgroup.procs"\\n' >/run/systemd/system/osmia.service.d/258.conf
                dpkg --force-unsafe-io --install /media/osmia.deb
                systemctl is-active osmia
                """.formatted(UNIT));
        create("new", SLEEP);
        assertInScope("new");
        assertThat(process("old")).isEqualTo(process);
        assertThat(ofGroup("old", "memory.max")).asLong().isEqualTo(64 << 20);

        guest.shutDown();
        guest.boot();
        assertThat(guest.sh("cat /srv/old")).isEqualTo("saved");
        usual = true;
    }

    @Test
    @Order(2)
    void shutdownGivesEachTaskItsSignalAndItsGracePeriod() throws Exception {
        usualGuest("plain");
        create("plain", GRACEFUL);
        create("stubborn", "--stop-grace-period 3s" + TASK + "stubborn");
        guest.sh("modprobe overlay");
        usualGuest("auto");
        create("isolated", "--bind /srv:/srv --bind /tmp:/tmp" + GRACEFUL);

        Duration shutdown = guest.shutDown();
        guest.boot();
        assertThat(guest.sh("cat /srv/plain /srv/isolated").lines()).containsExactly("saved", "saved");
        assertThat(shutdown).isLessThan(Duration.ofSeconds(60));
        await("a new task, although the former one has ended with 0", () -> process("plain"));
    }

    @Test
    @Order(3)
    void isolationLoadsItsModuleAndNoticesANewProgram() throws Exception {
        usualGuest("plain");
        await("a kernel without overlay", () -> guest.sh("modprobe -r overlay"));
        guest.sh("mv /usr/bin/conmon /root");
        site.osmia("plugin set process mode=auto");
        awaitMode("plain");
        guest.sh("mv /root/conmon /usr/bin");
        awaitMode("isolated");
        create("inside", "--init" + SLEEP);
        assertThat(guest.sh("grep NSpid /proc/" + process("inside") + "/status")).endsWith("\t1");
        assertInScope("inside");
    }

    @Test
    @Order(4)
    void memoryOfProcessesCountsEachPageOnce() throws Exception {
        usualGuest("plain");
        create("shared", TASK + "shared 40");
        create("forks", TASK + "forks 40");
        await("the forks", () -> assertThat(ofGroup("forks", "pids.current")).isEqualTo("5"));
        awaitFortyMebibytes("forks");
        awaitFortyMebibytes("shared");
    }

    @Test
    @Order(5)
    void swapOfTheExecutorKeepsTasksAndTheirLimits() throws Exception {
        usualGuest("plain");
        create("kept",
                "--restart-condition none --limit-memory 32m osmia/host sh -c 'until [ -e /run/grow ]; do sleep 1; done; exec tail /dev/zero'");
        String process = process("kept");
        Files.write(site.dir.resolve("process.jar"),
                PluginJars.withVersion(PluginJars.shipped("osmia-executor-process.jar"), "99.0.0"));
        site.osmia("plugin update --node guest process.jar");
        assertThat(site.osmia("executor ls")).contains("99.0.0");
        assertThat(process("kept")).isEqualTo(process);

        guest.sh("touch /run/grow");
        await("the limit", () -> assertThat(site.osmia("task ls --all --no-trunc")).contains(TaskExit.OUT_OF_MEMORY));
        create("later", SLEEP);
        assertInScope("later");
    }

    @Test
    @Order(6)
    void autoscalingFollowsSharedMemoryAndCpuTime() throws Exception {
        usualGuest("plain");
        create("large", "--reserve-memory 40m --autoscale max=2,memory=70%,period=2s" + TASK + "shared 40");
        create("busy", "--limit-cpu 0.1 --autoscale max=2,cpu=30%,period=2s" + TASK + "busy");
        await("more replicas", () -> assertThat(site.osmia("service ls")).containsPattern("large .*2/2")
                .containsPattern("busy .*2/2"));
    }

    @Test
    @Order(7)
    void leastLoadedAvoidsTheBusyGuest() throws Exception {
        usualGuest("plain");
        awaitLeastLoaded("guest");
        create("load", TASK + "busy");
        awaitLeastLoaded("beside");
    }

    /** A measured load is reused for some seconds. Two nodes with the same load would get one task each. */
    private void awaitLeastLoaded(String node) {
        await("both tasks on " + node, () -> {
            String name = "placed" + System.nanoTime();
            site.osmia("service create --name " + name + " --replicas 2 --strategy least-loaded --wait" + SLEEP);
            String tasks = site.osmia("task ls");
            site.osmia("service rm " + name);
            assertThat(tasks.lines()).filteredOn(line -> line.contains(name) && line.contains(node)).hasSize(2);
        });
    }

    @Test
    @Order(8)
    void evictionChoosesTheTaskThatHoldsTheMostMemory() throws Exception {
        usualGuest("plain");
        create("forked", TASK + "forks 100");
        await("the forks", () -> assertThat(ofGroup("forked", "pids.current")).isEqualTo("5"));
        String innocent = process("forked");
        create("leak", "--restart-condition none" + TASK + "shared 400");
        await("the leak", () -> assertThat(ofGroup("leak", "memory.current")).asLong().isGreaterThan(400 << 20));

        String settings = "/etc/osmia/io.osmia.space.cfg";
        long available = Long.parseLong(guest.sh("awk '/MemAvailable/ { print $2 }' /proc/meminfo")) << 10;
        guest.sh("echo memory.evict.bytes = " + (available + (150 << 20)) + " >" + settings);
        await("an eviction", () -> assertThat(site.osmia("task ls --all --no-trunc")).contains("evicted"));
        guest.sh("rm " + settings);
        assertThat(site.osmia("task ls --all --no-trunc")).containsPattern("leak.*evicted");
        assertThat(process("forked")).isEqualTo(innocent);
    }

    @Test
    @Order(9)
    void wireguardOfTheKernelCarriesTrafficOnceItsProgramsAreInstalled() throws Exception {
        usualGuest("auto");
        guest.sh(
                "mv /usr/sbin/nft /usr/bin/wg /root; systemctl restart osmia; head -c 1000000 /dev/urandom >/srv/page");
        await("no networks", () -> assertThat(description()).contains("cannot find the program nft"));
        guest.sh("mv /root/nft /usr/sbin");
        create("web", "--init -p 8080:80 osmia/host busybox httpd -f -h /srv");
        String process = process("web");
        String sum = guest.sh("sha256sum </srv/page");
        String download = "curl -sS --noproxy '*' -m 10 http://10.0.5.254:8080/page | sha256sum";
        await("the page through VXLAN", () -> assertThat(site.sh(download)).isEqualTo(sum));

        assertThat(description()).contains("cannot find the program wg");
        guest.sh("mv /root/wg /usr/bin");
        await("WireGuard for all networks", () -> site.osmia("cluster update --wireguard"));
        try {
            await("the page through the tunnel", () -> {
                assertThat(site.sh(download)).isEqualTo(sum);
                assertThat(guest
                        .sh("ip netns exec osm-gw wg show all transfer | awk '{ sent += $4 } END { print sent + 0 }'"))
                        .asLong().isGreaterThan(1_000_000);
            });
            assertThat(guest.sh("ip netns exec osm-gw ip link show type wireguard")).isNotEmpty();
        } finally {
            site.osmia("cluster update --wireguard=false");
        }
        await("the page without the tunnel", () -> assertThat(site.sh(download)).isEqualTo(sum));
        assertThat(process("web")).isEqualTo(process);
    }

    @Test
    @Order(10)
    void memoryOnPodmanHasSharedPages() throws Exception {
        usualGuest("plain");
        guest.sh("podman import /media/image.tar localhost/image; systemctl start podman.socket");
        create("podman",
                "--network host --stop-signal KILL" + IMAGE
                        + "sh -c 'dd if=/dev/zero of=/dev/shm/pages bs=1M count=40; exec sleep 9999'");
        awaitFortyMebibytes("podman");

        // The node keeps to an engine that has worked, until its restart.
        site.osmia("service rm podman");
        await("the end of the container", () -> assertThat(guest.sh("podman ps --all --quiet")).isEmpty());
        guest.sh("systemctl stop podman.socket podman; systemctl restart osmia");
    }

    @Test
    @Order(11)
    void powerCutLosesUnsyncedWritesButNoConfirmedRow() throws Exception {
        usualGuest("plain");
        usual = false;
        guest.sh("systemctl enable --now docker; docker import /media/image.tar localhost/image");
        create("db", "-p 5432:5432 --volume-policy stay --volume rows:" + PostgresImage.DATA + IMAGE + "sh -e /start");
        String psql = "PGCONNECT_TIMEOUT=10 psql -qAt -U postgres -h " + Guest.ADDRESS;
        await("the database", () -> site.sh(psql + " -c 'create table numbers (n int)'"));
        // The image's initdb does not sync. From here on the kernel writes only what a program syncs.
        guest.sh("sysctl vm.dirty_writeback_centisecs=0; touch /srv/unsynced; sync; echo lost >>/srv/unsynced");
        create("recent", SLEEP);
        Process writer = site.start("writer.log",
                "seq -f 'insert into numbers values (%.0f) returning n;' 9999999 | " + psql + " >confirmed");
        await("rows", () -> assertThat(site.sh("wc -l <confirmed")).asInt().isGreaterThan(200));

        guest.cutPower();
        writer.descendants().forEach(ProcessHandle::destroyForcibly);
        guest.boot();
        String confirmed = site.sh("wc -l <confirmed");
        assertThat(guest.sh("cat /srv/unsynced")).doesNotContain("lost");
        await("all confirmed rows",
                () -> assertThat(site.sh(psql + " -c 'select count(*) from numbers where n <= " + confirmed + "'"))
                        .isEqualTo(confirmed));
        await("the task whose files were not synced", () -> process("recent"));
    }

    @Test
    @Order(12)
    void newestSystemdRestartsTheNodeAndStopsItsTasks() throws Exception {
        usual = false;
        guest.install("sid", PACKAGE);
        setMode("plain");
        assertThat(guest.sh("systemctl --version").split(" ", 3)[1]).asInt().isGreaterThanOrEqualTo(258);
        create("scoped", GRACEFUL);
        String scoped = process("scoped");
        guest.sh("systemctl stop osmia; test ! -e " + UNIT);

        guest.sh("systemctl set-property --runtime osmia MemoryMax=1500M; systemctl start osmia");
        create("below", "--limit-memory 64m" + GRACEFUL);
        String below = process("below");
        assertThat(guest.sh("cat /proc/" + below + "/cgroup")).contains("/osmia.service/");
        guest.sh("systemctl restart osmia");
        await("the task's limit", () -> assertThat(ofGroup("below", "memory.max")).isEqualTo(Long.toString(64 << 20)));
        assertThat(guest.sh("cat " + UNIT + "/node/cpu.weight")).isEqualTo("1000");
        assertThat(List.of(process("scoped"), process("below"))).containsExactly(scoped, below);

        guest.sh("systemctl stop osmia");
        guest.shutDown();
        assertThat(site.sh("for name in scoped below; do debugfs -R \"cat /srv/$name\" disk.img; done").lines())
                .containsExactly("saved", "saved");
    }

    /** @param mode of the process executor */
    private void usualGuest(String mode) throws Exception {
        if (!usual) {
            guest.install("trixie", PACKAGE);
            usual = true;
        }
        setMode(mode);
    }

    private void setMode(String mode) throws Exception {
        site.osmia("plugin set process mode=" + mode);
        awaitMode(mode.equals("auto") ? "isolated" : mode);
    }

    private void awaitMode(String mode) {
        await("mode " + mode, () -> assertThat(description()).containsPattern("osmia.process.mode\": ?\"" + mode));
    }

    private String description() throws Exception {
        return site.osmia("node inspect --format json guest");
    }

    /** Returns when a task runs on the guest. A slow start of the node does not replace it. */
    private void create(String name, String rest) throws Exception {
        site.osmia("service create --name " + name + " --constraint node.hostname==guest --on-node-lost keep " + rest);
        await("a task of " + name,
                () -> assertThat(site.osmia("task ls")).containsPattern(name + "\\.1 .*RUNNING +RUNNING"));
    }

    /** The id of the oldest process of a service, as the guest's kernel knows it. */
    private String process(String service) throws Exception {
        return guest.sh("grep -lszx OSMIA_SERVICE_NAME=" + service
                + " /proc/[0-9]*/environ | cut -d / -f 3 | sort -n | while read pid; do"
                + " if grep -q /osmia/ /proc/$pid/cgroup; then echo $pid; fi; done | grep -m 1 .");
    }

    private void assertInScope(String service) throws Exception {
        assertThat(
                guest.sh("cd /proc/" + process(service) + "; cat cgroup ../$(awk '/^PPid/ { print $2 }' status)/cgroup")
                        .lines())
                .as("groups of the task and its supervisor").hasSize(2)
                .allMatch(group -> group.startsWith("0::/osmia.slice/osmia-processes.scope/"));
    }

    private String ofGroup(String service, String file) throws Exception {
        return guest.sh("cat /sys/fs/cgroup$(cut -d : -f 3 /proc/" + process(service) + "/cgroup)/" + file);
    }

    private void awaitFortyMebibytes(String service) {
        await("the memory of " + service,
                () -> assertThat(site.osmia("service top " + service)).containsPattern(" [45]\\d(\\.\\d+)? ?MiB"));
    }
}
