package io.osmia.agent.internal.usage;

import io.osmia.agent.internal.probes.TaskPort;
import io.osmia.api.executor.ExecutorException;
import io.osmia.roles.RouteTraffic;
import io.osmia.wire.osmia.ProxyCounters;
import io.osmia.wire.osmia.RequestCounts;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the counters of Traefik's routers from its metrics, which the stack of the proxy serves on the task's loopback. */
public final class ProxyMeter {

    private static final Logger LOG = LoggerFactory.getLogger(ProxyMeter.class);
    private static final int PORT = 8082;
    private static final int MOST_BYTES = 16 << 20;
    private static final Duration TIME_LIMIT = Duration.ofSeconds(2);
    /** Labels are sorted by name. */
    private static final Pattern LINE = Pattern.compile("traefik_router_(requests_total|request_duration_seconds_sum)"
            + "\\{code=\"(\\d+)\",method=\"\\w*\",protocol=\"(\\w+)\",router=\"([\\w-]+)@file\"[^}]*} (\\d+(?:\\.\\d+)?(?:e[+-]\\d+)?)");

    private final BiFunction<String, Integer, Optional<TaskPort>> ports;

    /** @param ports finds a port by the id of its task and its number */
    public ProxyMeter(BiFunction<String, Integer, Optional<TaskPort>> ports) {
        this.ports = ports;
    }

    /** By the id of its task, each proxy that answers in time. */
    Map<String, ProxyCounters> read(List<String> taskIds) throws InterruptedException {
        Map<String, ProxyCounters> read = new ConcurrentHashMap<>();
        try (ExecutorService threads =
                Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().name("proxy-counters").factory())) {
            threads.invokeAll(taskIds.stream().map(id -> Executors.callable(() -> {
                ports.apply(id, PORT).flatMap(ProxyMeter::read).ifPresent(counters -> read.put(id, counters));
            })).toList(), TIME_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        }
        return read;
    }

    private static Optional<ProxyCounters> read(TaskPort port) {
        try (SocketChannel socket = port.open()) {
            socket.write(StandardCharsets.US_ASCII.encode("GET /metrics HTTP/1.0\r\n\r\n"));
            return parse(
                    new String(Channels.newInputStream(socket).readNBytes(MOST_BYTES), StandardCharsets.ISO_8859_1));
        } catch (IOException | ExecutorException e) {
            LOG.debug("usage: a proxy has no counters", e);
            return Optional.empty();
        }
    }

    /** Empty unless the response has Traefik's metrics. */
    static Optional<ProxyCounters> parse(String response) {
        Map<String, RequestCounts> routers = new HashMap<>();
        response.lines().map(LINE::matcher).filter(Matcher::matches)
                .forEach(line -> routers.merge(line.group(4), counts(line), RouteTraffic::add));
        return response.contains("\ntraefik_") ? Optional.of(ProxyCounters.newBuilder().putAllRouters(routers).build())
                : Optional.empty();
    }

    private static RequestCounts counts(Matcher line) {
        double value = Double.parseDouble(line.group(5));
        if (line.group(1).equals("requests_total")) {
            return RequestCounts.newBuilder().setRequests((long) value)
                    .setErrors(line.group(2).matches("5..") ? (long) value : 0)
                    .setAbandoned(line.group(2).equals("499") ? (long) value : 0).build();
        }
        return RequestCounts.newBuilder().setSeconds(line.group(3).equals("http") ? value : 0).build();
    }
}
