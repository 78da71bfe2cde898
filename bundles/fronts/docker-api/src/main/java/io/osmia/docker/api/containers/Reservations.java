package io.osmia.docker.api.containers;

import com.google.common.primitives.Ints;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Resources;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The memory, processors and ports that the {@code HostConfig} of a new container takes of its node. */
final class Reservations {

    private static final long NANO = 1_000_000_000;
    private static final long DEFAULT_PERIOD = 100_000;
    private static final int HIGHEST_PORT = 65_535;

    private Reservations() {}

    /** A limit is also the reservation, as in classic Swarm. Only the memory can have a lower one. */
    static Resources resources(JsonElement host) {
        long memory = GoJson.number(host, "MemoryReservation");
        long period = GoJson.number(host, "CpuPeriod");
        double quota = (double) GoJson.number(host, "CpuQuota") / (period > 0 ? period : DEFAULT_PERIOD);
        return Resources.newBuilder()
                .setMemoryBytes(memory > 0 ? memory : Math.max(0, GoJson.number(host, "Memory")))
                .setNanoCpus(quota > 0 ? Math.round(quota * NANO) : GoJson.number(host, "NanoCpus"))
                .build();
    }

    /** The fixed ports. The engine chooses among a range, so that reserves none. */
    static List<PortConfig> ports(JsonElement host) {
        Set<PortConfig> ports = new LinkedHashSet<>();
        if (GoJson.member(host, "PortBindings") instanceof JsonObject bindings) {
            for (String port : bindings.keySet()) {
                PortConfig.Protocol protocol = port.endsWith("/udp") ? PortConfig.Protocol.UDP
                        : port.endsWith("/sctp") ? PortConfig.Protocol.SCTP : PortConfig.Protocol.TCP;
                GoJson.list(bindings, port).stream()
                        .flatMap(binding -> Stream.ofNullable(Ints.tryParse(GoJson.text(binding, "HostPort"))))
                        .filter(number -> number > 0 && number <= HIGHEST_PORT)
                        .forEach(number -> ports
                                .add(PortConfig.newBuilder().setProtocol(protocol).setPublishedPort(number).build()));
            }
        }
        return List.copyOf(ports);
    }
}
