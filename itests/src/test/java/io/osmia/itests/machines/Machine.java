package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Prepared;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A Debian system under systemd-nspawn, with a disk of its own on top of a system from {@link Prepared}. */
final class Machine {

    final String name;
    /** On the private network. */
    final String address;
    final String publicAddress;
    final String ipv6Address;
    final Engine engine;

    private final int number;
    private final Site site;
    private final Path cgroup;
    private final Path system;

    Machine(Site site, int number, Engine engine) {
        this(site, "n" + number, number, engine);
    }

    Machine(Site site, String name, int number, Engine engine) {
        this(site, name, number, engine, Prepared.debian13());
    }

    Machine(Site site, String name, int number, Engine engine, Path system) {
        this.system = system;
        this.engine = engine;
        this.site = site;
        this.name = name;
        this.address = "10.0.5." + number;
        this.publicAddress = "203.0.113." + number;
        this.ipv6Address = "2001:db8::" + number;
        this.number = number;
        this.cgroup = site.cgroup.resolve(name);
    }

    /** A manager that has had no leader since its start may know only the address. */
    Stream<String> names() {
        return Stream.of(name, address);
    }

    void boot() throws IOException, InterruptedException {
        site.start(name + "-console.log",
                "exec sh %s/boot %s %s '%s' /sys/fs/cgroup/%s/%2$s '%s' %s".formatted(Site.SCRIPTS, name, number,
                        system, site.cgroup.getFileName(),
                        Path.of("target", "machines", "caches").toAbsolutePath(), engine.id));
        Site.await("the boot of " + name, () -> sh("systemctl is-active multi-user.target"));
        assertThat(sh("find /proc/sys/kernel /proc/sys/vm /proc/sys/fs /sys/kernel -maxdepth 2 -type f -writable"))
                .as("writable settings of the host").isEmpty();
    }

    /** Runs a script that has to succeed, as the machine's root and without the test's environment. With Podman, {@code docker} stands for {@code podman}. */
    String sh(String script) throws IOException, InterruptedException {
        String init = Site.run(List.of(), "grep -m 1 . " + cgroup.resolve("payload/init.scope/cgroup.procs"));
        // Like a login, the script gets a share of the CPUs apart from the clients.
        return Site.run(List.of("setsid", "--wait", "nsenter", "--all", "--target", init, "env", "-i", "--chdir=/root",
                "HOME=/root",
                "PATH=/usr/sbin:/usr/bin:/opt/test"), "# on " + name + "\n" + script);
    }

    /** Runs a command of a page, which has to succeed, at a terminal without colours. */
    Distribution.Result atTerminal(String command) throws IOException, InterruptedException {
        return new Distribution.Result(0,
                sh("TERM=xterm NO_COLOR=1 script -qec 'stty cols 120; " + command + "' /dev/null"), "");
    }

    /** Kills all processes at once. Unlike at a power cut, unsynced writes survive. */
    void kill() throws IOException {
        Files.writeString(cgroup.resolve("cgroup.kill"), "1");
    }

    void switchOff() throws IOException {
        kill();
        awaitOff();
    }

    /** @param action freeze or thaw */
    void disk(String action) throws IOException, InterruptedException {
        site.sh("sh %s/disk %s %s".formatted(Site.SCRIPTS, action, name));
    }

    /**
     * Gives the running daemons and containers the OOM score of their unit plus 1000. That keeps their order on a host where no
     * process may have a negative score.
     */
    void shiftOomScores() throws IOException, InterruptedException {
        sh("""
                for unit in /sys/fs/cgroup/*.slice/*.service /sys/fs/cgroup/*.slice/*.scope; do
                    score=$(systemctl show -P OOMScoreAdjust ${unit##*/})
                    for pid in $(find $unit -name cgroup.procs -exec cat {} +); do
                        echo $((${score:-0} + 1000)) >/proc/$pid/oom_score_adj || [ ! -e /proc/$pid ]
                    done
                done
                """);
    }

    /**
     * Gives the running node the CPU weight of its unit, on a host that cannot pass the CPU controller on. There the kernel weighs
     * sessions: each daemon and container has one, and each step of its nice value is a factor of 1.25.
     */
    void applyCpuWeight() throws IOException, InterruptedException {
        double factor = Integer.parseInt(sh("systemctl show -P CPUWeight osmia")) / 100.0;
        sh("grep -qw cpu /sys/fs/cgroup/cgroup.controllers || echo %d >/proc/$(systemctl show -P MainPID osmia)/autogroup"
                .formatted(-Math.round(Math.log(factor) / Math.log(1.25))));
    }

    /** The package trains its class caches in the background. */
    void awaitTraining() {
        Site.await("the class caches of " + name,
                () -> sh(
                        "! pgrep -x train && cmp /usr/lib/osmia/lib/java.release $(OSMIA_PRINT_JAVA=1 osmia)/release"));
    }

    boolean isOff() throws IOException {
        return Files.readString(cgroup.resolve("cgroup.events")).contains("populated 0");
    }

    void awaitOff() {
        Site.await("the end of " + name,
                () -> assertThat(isOff()).isTrue());
    }

    @Override
    public String toString() {
        return name;
    }
}
