package com.example.farm;

import com.google.protobuf.util.Durations;
import io.osmia.client.OsmiaClient;
import io.osmia.client.ServiceHandle;
import io.osmia.embed.EmbeddedNode;
import io.osmia.embed.NodeBuilder;
import io.osmia.embed.Osmia;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.ClusterSpec;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateClusterRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Renders a picture on three managers. The first, which leads the cluster, ends in the middle of a strip. */
public final class RenderFarm {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final Picture picture = new Picture();
    private final CountDownLatch firstIsBusy = new CountDownLatch(1);

    /** @param args a folder for the picture and the state of the nodes */
    public static void main(String[] args) throws Exception {
        Path folder = Files.createDirectories(Path.of(args.length == 0 ? "target" : args[0]));
        new RenderFarm().run(Files.createTempDirectory(folder, "farm"), folder.resolve("picture.png"));
    }

    private void run(Path state, Path file) throws Exception {
        try (EmbeddedNode first = node(state, "node-1", this::hang).start()) {
            String token = setUpCluster(first.client());
            try (EmbeddedNode second = node(state, "node-2", render("node-2")).join(first.address(), token).start();
                    EmbeddedNode _ = node(state, "node-3", render("node-3")).join(first.address(), token).start()) {
                ServiceHandle job = second.client().services().create(job());

                firstIsBusy.await(LIMIT.toSeconds(), TimeUnit.SECONDS);
                first.close();
                System.out.println("node-1 has ended");

                job.awaitConverged(LIMIT);
                picture.write(file);
                System.out.println("wrote " + file);
            }
        }
    }

    private static NodeBuilder node(Path state, String name, Job render) {
        return Osmia.node().stateDir(state.resolve(name)).hostname(name)
                .executor(new JobExecutor(Map.of("render", render)));
    }

    private Job render(String node) {
        return strip -> {
            picture.store(strip, Picture.render(strip));
            System.out.println(node + " has rendered strip " + strip);
        };
    }

    /** Never finishes, so that the end of the node certainly loses work. */
    private void hang(int strip) throws InterruptedException {
        System.out.println("node-1 begins strip " + strip);
        firstIsBusy.countDown();
        Thread.sleep(Long.MAX_VALUE);
    }

    /** Shortens the heartbeat, so that a missing node is down within seconds. Returns the join token for managers. */
    private static String setUpCluster(OsmiaClient client) {
        Cluster cluster = client.clusters().list().getFirst();
        ClusterSpec.Builder spec = cluster.getSpec().toBuilder();
        spec.getDispatcherBuilder().setHeartbeatPeriod(Durations.fromSeconds(1));
        client.control().updateCluster(UpdateClusterRequest.newBuilder().setClusterId(cluster.getId())
                .setClusterVersion(cluster.getMeta().getVersion()).setSpec(spec).build());
        return cluster.getRootCa().getJoinTokens().getManager();
    }

    /** A job with one task for each strip; the slots count from 0. */
    private static ServiceSpec job() {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getAnnotationsBuilder().setName("mandelbrot");
        spec.getReplicatedJobBuilder().setTotalCompletions(Picture.STRIPS).setMaxConcurrent(6);
        spec.getTaskBuilder().getContainerBuilder().setImage(JobExecutor.IMAGE).addCommand("render");
        spec.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.RestartCondition.ON_FAILURE)
                .setDelay(Durations.ZERO);
        return spec.build();
    }
}
