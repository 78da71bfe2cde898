package io.osmia.itests.bench;

import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateEngine;
import io.osmia.itests.docker.DockerHost;
import io.osmia.itests.network.HostCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/**
 * A bad release on three managers that have just started, under swarm mode and under Osmia. A client writes through each manager in
 * turn, and then removes the release.
 */
public final class PressureBench {

    private static final Duration WATCH = Duration.ofSeconds(Integer.getInteger("osmia.bench.seconds", 80));
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Duration CALL_LIMIT = Duration.ofSeconds(10);
    private static final Duration REMOVAL_LIMIT = Duration.ofSeconds(70);

    private static final int UNIT_WEIGHT = 1000;
    private static final String GLOBAL = "{\"Global\": {}}";
    private static final String THIRTY = "{\"Replicated\": {\"Replicas\": 30}}";
    private static final String SPIN = "while :; do :; done";
    private static final String SERVICE = """
            {"Name": "%s", "Mode": %s, "TaskTemplate": {"ContainerSpec": {"Image": "%s",
             "Command": ["sh", "-c", "echo %d >/proc/self/oom_score_adj; %s"]}}}""";

    /** @param weight the CPU weight of Osmia's nodes */
    private record Part(String name, String mode, String script, int weight) {}

    private static final List<String> SIDES = List.of("swarm", "osmia");
    private static final List<Part> PARTS = List.of(
            new Part("spin", THIRTY, SPIN, UNIT_WEIGHT),
            new Part("memory", GLOBAL, "while :; do dd if=/dev/zero bs=40M count=1 | sleep 1000 & sleep 1; done",
                    UNIT_WEIGHT),
            new Part("disk", GLOBAL,
                    "for i in 1 2 3 4; do while :; do dd if=/dev/zero of=/$i bs=4M count=32 conv=fsync; done & done; wait",
                    UNIT_WEIGHT),
            // A node would raise the usual weight itself.
            new Part("unweighted", THIRTY, SPIN, MachineGroups.USUAL_WEIGHT - 1));

    private final SmallManagers managers;
    private final TaskEvents events;
    private int calls;

    private PressureBench(SmallManagers managers, TaskEvents events) {
        this.managers = managers;
        this.events = events;
    }

    /** @param args parts and sides, with commas between them; all parts if it names none, and likewise both sides */
    public static void main(String[] args) throws Exception {
        List<String> words = args.length == 0 ? List.of() : List.of(args[0].split(",", -1));
        List<Part> parts = PARTS.stream().filter(part -> words.contains(part.name())).toList();
        List<String> sides = SIDES.stream().filter(words::contains).toList();
        if (parts.size() + sides.size() < words.size()) {
            throw new IllegalArgumentException(
                    words + " are not among " + PARTS.stream().map(Part::name).toList() + " and " + SIDES);
        }
        for (Part part : parts.isEmpty() ? PARTS : parts) {
            for (String side : sides.isEmpty() ? SIDES : sides) {
                Figures.machine();
                System.out.println("-- " + part.name() + ", " + side);
                onNewMachines(part, side);
            }
        }
    }

    private static void onNewMachines(Part part, String side) throws Exception {
        Path dir = Files.createTempDirectory(Path.of("/var/tmp"), "osmia");
        try (MachineGroups groups = new MachineGroups(SmallManagers.HOSTS);
                HostCluster cluster = new HostCluster(dir, SmallManagers.HOSTS)) {
            SmallManagers managers = new SmallManagers(cluster, groups);
            if (side.equals("swarm")) {
                managers.startSwarm();
            } else {
                managers.startOsmia(part.weight());
            }
            try (TaskEvents events = new TaskEvents(managers.engines())) {
                new PressureBench(managers, events).run(part);
            }
        } finally {
            new ProcessBuilder("sh", "-c", "mkdir -p $1; cp $0/*.log $1 2>/dev/null; rm -rf $0", dir.toString(),
                    "target/pressure/" + part.name()).inheritIO().start().waitFor();
        }
    }

    private void run(Part part) throws Exception {
        create("other", "{\"Replicated\": {\"Replicas\": 3}}", "exec sleep 100000");
        events.await("other", "start", 3);
        Set<String> others = running("other");
        var _ = managers.status(); // loads the command's classes while the CPUs are free
        long elections = managers.elections();

        create("bad", part.mode(), part.script());
        write();
        Figures.print("containers of the release started", events.of("bad", "start").size(), "");
        String status = within(CALL_LIMIT.multipliedBy(2), managers::status).orElse("no answer");
        remove();

        others.removeAll(running("other"));
        Figures.print("other tasks replaced", Math.max(others.size(), events.of("other", "create").size() - 3), "");
        Figures.print("daemons killed", managers.killed(), "");
        Figures.print("elections won", (double) (managers.elections() - elections), "");
        System.out.print("status before the removal:\n" + status.indent(4));
    }

    private void create(String name, String mode, String script) throws IOException {
        DockerHost.Answer answer = managers.api(1).call("POST", "/services/create",
                SERVICE.formatted(name, mode, PrivateDocker.IMAGE, MachineGroups.raised(0), script));
        if (answer.status() != 201) {
            throw new IOException("service " + name + ": " + answer.body());
        }
    }

    private void write() throws Exception {
        List<Double> seconds = new ArrayList<>();
        int refused = 0;
        for (long start = System.nanoTime(); Figures.millisSince(start) < WATCH.toMillis();) {
            Thread.sleep(PAUSE);
            managers.restartKilled();
            long begin = System.nanoTime();
            DockerHost.Answer answer =
                    call("POST", "/configs/create", "{\"Name\": \"c" + calls + "\", \"Data\": \"eA==\"}");
            seconds.add(Figures.millisSince(begin) / 1e3);
            if (answer.status() != 201) {
                refused++;
                System.out.println(
                        "    after " + Math.round(Figures.millisSince(start) / 1e3) + " s: " + answer.body().strip());
            }
        }
        Figures.print("writes refused", refused, "of " + seconds.size());
        Figures.print("a write; max is the slowest", seconds, "s");
    }

    /** The time includes the 10 s for which the containers ignore their stop signal. */
    private void remove() throws Exception {
        long begin = System.nanoTime();
        boolean accepted = false;
        while (Figures.millisSince(begin) < REMOVAL_LIMIT.toMillis()) {
            managers.restartKilled();
            accepted = accepted || Set.of(200, 404).contains(call("DELETE", "/services/bad", "").status());
            if (accepted && within(CALL_LIMIT, () -> running("bad").isEmpty()).orElse(false)) {
                Figures.print("the release is removed after", Figures.millisSince(begin) / 1e3, "s");
                return;
            }
            Thread.sleep(500);
        }
        Figures.print("the release is NOT removed after", Figures.millisSince(begin) / 1e3, "s");
    }

    private Set<String> running(String service) throws IOException {
        Set<String> names = new HashSet<>();
        Pattern name = Pattern.compile("\"/" + service + "\\.\\w+\\.\\w+\"");
        for (PrivateEngine engine : managers.engines()) {
            name.matcher(engine.get("/containers/json")).results().forEach(found -> names.add(found.group()));
        }
        return names;
    }

    private DockerHost.Answer call(String method, String path, String body) throws InterruptedException {
        DockerHost api = managers.api(1 + calls++ % SmallManagers.HOSTS);
        return within(CALL_LIMIT, () -> api.call(method, path, body)).orElse(new DockerHost.Answer(504, "no answer"));
    }

    /** Empty if the call fails or is late. */
    private static <T> Optional<T> within(Duration limit, Callable<T> call) throws InterruptedException {
        FutureTask<T> task = new FutureTask<>(call);
        Thread.startVirtualThread(task);
        try {
            return Optional.of(task.get(limit.toMillis(), TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException e) {
            task.cancel(true);
            return Optional.empty();
        }
    }
}
