package io.osmia.itests.bench;

import io.osmia.itests.network.HostCluster;
import io.osmia.itests.volumes.PostgresImage;
import io.osmia.itests.volumes.VolumeHosts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/** For how long a backup pauses PostgreSQL under pgbench. The arguments are the sizes of its tables in GB. */
public final class BackupPauseBench {

    private static final int ROUNDS = Integer.getInteger("osmia.bench.rounds", 3);
    /** pgbench's scale factor for one GB. */
    private static final int SCALE = 64;
    private static final Pattern PAUSE = Pattern.compile("paused for ([0-9.]+) s");

    private BackupPauseBench() {}

    public static void main(String[] arguments) throws Exception {
        Path dir = Files.createTempDirectory(Path.of("/var/tmp"), "osmia");
        Figures.machine();
        try (VolumeHosts hosts = new VolumeHosts(dir, 1)) {
            HostCluster cluster = hosts.start();
            hosts.useRepository(dir);
            PostgresImage.build(hosts.engine(1), dir);
            for (String size : arguments.length == 0 ? List.of("1", "10") : List.of(arguments)) {
                measure(hosts, cluster, Integer.parseInt(size));
            }
        } finally {
            new ProcessBuilder("rm", "-rf", dir.toString()).inheritIO().start().waitFor();
        }
    }

    private static void measure(VolumeHosts hosts, HostCluster cluster, int gigabytes) throws Exception {
        String name = "db" + gigabytes;
        hosts.osmia("service create --wait --no-resolve-image --stop-signal INT --name %1$s --volume %1$s:%2$s %3$s"
                .formatted(name, PostgresImage.DATA, PostgresImage.NAME));
        exec(cluster, name,
                "until pg_isready -qh 127.0.0.1; do sleep 1; done; export PGUSER=postgres PGDATABASE=postgres;"
                        + " (pgbench -iq -I dtGp -s " + SCALE * gigabytes + " && psql -c checkpoint && : >/tmp/filled"
                        + " && pgbench -n -c 4 -R 500 -T 100000; : >/tmp/ended) >/tmp/log 2>&1 &");
        Awaitility.await().atMost(Duration.ofMinutes(30)).pollInterval(Duration.ofSeconds(2))
                .until(() -> exec(cluster, name, "[ ! -e /tmp/ended ] && ls /tmp").contains("filled"));
        List<Double> pauses = new ArrayList<>();
        List<Double> totals = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            long start = System.nanoTime();
            String output = hosts.script("osmia volume backup " + name + ".1 2>&1");
            totals.add(Figures.millisSince(start) / 1e3);
            Matcher pause = PAUSE.matcher(output);
            if (pause.find()) {
                pauses.add(Double.parseDouble(pause.group(1)));
            } else {
                System.out.println(output); // the stop has ended pgbench too
                break;
            }
        }
        System.out.println(
                "pgbench: " + exec(cluster, name, "[ -e /tmp/ended ] && tail -3 /tmp/log || pidof pgbench || :"));
        System.out.println("the volume has " + hosts.in(1, name, "du -sm . | cut -f1") + " MiB");
        if (!pauses.isEmpty()) {
            Figures.print("pause with " + gigabytes + " GB", pauses, "s");
        }
        Figures.print("whole backup", totals, "s");
        hosts.osmia("service rm " + name);
    }

    private static String exec(HostCluster cluster, String service, String script) throws Exception {
        return cluster.osmia("task", "exec", service + ".1", "sh", "-c", script);
    }
}
