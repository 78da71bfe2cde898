package io.osmia.itests.cluster;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.osmia.itests.harness.Node;
import io.osmia.wire.swarmkit.CreateConfigRequest;
import io.osmia.wire.swarmkit.ListConfigsRequest;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Clients that create configs at a steady pace until they are closed. They never repeat a call. */
final class SteadyWrites implements AutoCloseable {

    private final AtomicLong numbers = new AtomicLong();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService threads;

    /** @param managers one client writes through each entry */
    SteadyWrites(List<Node> managers, Duration pause) {
        threads = Executors.newScheduledThreadPool(managers.size());
        for (Node manager : managers) {
            var _ = threads.scheduleWithFixedDelay(() -> write(manager), 0, pause.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void write(Node manager) {
        String name = "steady-" + numbers.incrementAndGet();
        CreateConfigRequest.Builder request = CreateConfigRequest.newBuilder();
        request.getSpecBuilder().setData(ByteString.copyFromUtf8(name)).getAnnotationsBuilder().setName(name);
        try {
            manager.control().createConfig(request.build());
            acknowledged.add(name);
        } catch (StatusRuntimeException e) {
            failures.add(String.valueOf(e.getMessage()));
        }
    }

    int acknowledged() {
        return acknowledged.size();
    }

    List<String> failures() {
        return List.copyOf(failures);
    }

    /** The acknowledged configs that this manager does not have. */
    Set<String> missingOn(Node manager) {
        Set<String> missing = new TreeSet<>(acknowledged);
        manager.linearizable()
                .withMaxInboundMessageSize(Integer.MAX_VALUE)
                .listConfigs(ListConfigsRequest.getDefaultInstance())
                .getConfigsList()
                .forEach(config -> missing.remove(config.getSpec().getAnnotations().getName()));
        return missing;
    }

    /** Waits for the calls that are under way. */
    @Override
    public void close() {
        threads.close();
    }
}
