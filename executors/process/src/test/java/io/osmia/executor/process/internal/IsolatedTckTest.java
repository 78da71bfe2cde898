package io.osmia.executor.process.internal;

import io.osmia.api.executor.Executor;
import io.osmia.api.executor.Workload;
import io.osmia.tck.ExecutorTck;
import io.osmia.tck.Feature;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The TCK with isolated processes. */
@Tag("slow")
class IsolatedTckTest extends ExecutorTck {

    @TempDir
    Path machine;

    @BeforeAll
    static void needsRuncAndConmon() {
        Isolating.required();
    }

    @Override
    protected Executor open(String nodeId) throws IOException {
        return new ProcessExecutor(
                new Settings(true, Set.of(), Settings.Mode.ISOLATED, Settings.DEFAULT.logMaxBytes(), ""), "1.0.0",
                machine.resolve(nodeId), List.of());
    }

    @Override
    protected Workload workload(List<String> command) {
        return Workload.builder("docker.io/osmia/host:latest").command(command).build();
    }

    @Override
    protected Map<Feature, String> leftOut() {
        return Map.of(
                Feature.PORTS, "an isolated process has the network of its machine",
                Feature.FORMER_HANDLES, "version 1 is the first",
                Feature.BACKEND_AWAY, "its machine does not go away without it");
    }

    /** Number of concurrent tasks. With a hundred the test takes half a minute: {@code -Dosmia.tck.many=100}. */
    @Override
    protected int many() {
        return Integer.getInteger("osmia.tck.many", 20);
    }

    @Override
    protected List<Workload> invalidWorkloads() {
        Workload valid = workload(List.of("true"));
        return List.of(valid.toBuilder().dir("relative").build(), valid.toBuilder().stopSignal("SIGNOTHING").build());
    }
}
