package io.osmia.itests.bench;

import io.osmia.itests.harness.Node;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.JobsGrpc;
import io.osmia.wire.osmia.ListJobRunsRequest;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.RemoveServiceRequest;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/** The cost of many periodic jobs for a real leader, and the delay of a run. A constraint keeps the tasks pending. */
public final class PeriodicJobBench {

    private static final int JOBS = 10_000;
    private static final int RUNS = 30;
    private static final Duration IDLE = Duration.ofSeconds(15);

    private PeriodicJobBench() {}

    public static void main(String[] args) throws Exception {
        Path dir = Files.createTempDirectory(Path.of("/var/tmp"), "osmia");
        Figures.machine();
        try (Node node = new Node(dir.resolve("n")).start()) {
            try (ExecutorService writers = Executors.newFixedThreadPool(32)) {
                IntStream.range(0, JOBS).forEach(i -> writers.execute(() -> create(node, "idle" + i, "@yearly")));
            }
            Figures.print("from the due time to the task of a run, beside " + JOBS + " jobs", delays(node), "ms");
            List<Double> load = new ArrayList<>();
            for (int round = 0; round < 3; round++) {
                Duration before = node.process().info().totalCpuDuration().orElseThrow();
                Thread.sleep(IDLE);
                Duration used = node.process().info().totalCpuDuration().orElseThrow().minus(before);
                load.add(100.0 * used.toNanos() / IDLE.toNanos());
            }
            Figures.print("whole node between runs, with " + JOBS + " jobs", load, "% of a core");
        } finally {
            new ProcessBuilder("rm", "-rf", dir.toString()).inheritIO().start().waitFor();
        }
    }

    private static List<Double> delays(Node node) {
        String id = create(node, "tick", "@every 1s");
        Map<Long, Double> delays = new TreeMap<>();
        Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofMillis(300)).until(() -> {
            List<Task> tasks = node.control().listTasks(ListTasksRequest.newBuilder()
                    .setFilters(ListTasksRequest.Filters.newBuilder().addServiceIds(id)).build()).getTasksList();
            for (Task task : tasks) {
                JobsGrpc.newBlockingStub(node.channel())
                        .listJobRuns(ListJobRunsRequest.newBuilder().addServiceIds(id).build())
                        .getJobs(0).getRunsList().stream()
                        .filter(run -> run.getIteration() == task.getJobIteration().getIndex())
                        .forEach(run -> delays.put(run.getIteration(),
                                Duration.between(Times.of(run.getDue()), Times.of(task.getMeta().getCreatedAt()))
                                        .toNanos() / 1e6));
            }
            return delays.size() >= RUNS;
        });
        node.control().removeService(RemoveServiceRequest.newBuilder().setServiceId(id).build());
        return new ArrayList<>(delays.values());
    }

    private static String create(Node node, String name, String schedule) {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getAnnotationsBuilder().setName(name).putLabels(ServiceSettings.SCHEDULE.key(), schedule)
                .putLabels(ServiceSettings.OVERLAP.key(), "replace");
        spec.getReplicatedJobBuilder().setTotalCompletions(1).setMaxConcurrent(1);
        spec.getTaskBuilder().getContainerBuilder().setImage("osmia/host").addCommand("true");
        spec.getTaskBuilder().getPlacementBuilder().addConstraints("node.labels.nowhere==true");
        return node.control().createService(CreateServiceRequest.newBuilder().setSpec(spec).build()).getService()
                .getId();
    }
}
