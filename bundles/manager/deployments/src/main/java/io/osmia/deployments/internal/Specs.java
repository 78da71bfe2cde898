package io.osmia.deployments.internal;

import com.google.common.collect.MapMaker;
import io.osmia.orchestrator.SpecHistory;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.ServiceWrites;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.DeployedService;
import io.osmia.wire.osmia.ServiceProgress;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Tells whether somebody has changed a service. Scaling and new credentials do not count; {@code stack stop} does. */
final class Specs {

    private static final long EXISTS = 1L << Integer.SIZE;
    private static final long STOPPED = EXISTS << 1;

    /** By the identity of the spec. Each step of a deployment asks several times for each service. */
    private static final Map<ServiceSpec, Integer> CHECKSUMS = new MapMaker().weakKeys().makeMap();

    private Specs() {}

    static Optional<Service> service(View view, String name) {
        return view.find(Table.SERVICES, By.name(name)).stream().findFirst();
    }

    /** The empty spec if there is no such service. */
    static ServiceSpec present(View view, String name) {
        return service(view, name).orElse(Service.getDefaultInstance()).getSpec();
    }

    /** 0 for the empty spec. The lower half is the checksum in the history of the service. */
    static long fingerprint(ServiceSpec spec) {
        if (spec.getAnnotations().getName().isEmpty()) {
            return 0;
        }
        return Integer.toUnsignedLong(CHECKSUMS.computeIfAbsent(spec, SpecHistory::checksum)) | EXISTS
                | (ServiceSettings.STOPPED.isSet(spec) ? STOPPED : 0);
    }

    static boolean same(ServiceSpec one, ServiceSpec other) {
        return fingerprint(one) == fingerprint(other);
    }

    /** Whether the service has the spec with this fingerprint, or its own failure action has replaced that spec. */
    static boolean isExpected(View view, String name, long fingerprint) {
        return fingerprint(present(view, name)) == fingerprint || service(view, name)
                .filter(service -> !ServiceSettings.STOPPED.isSet(service.getSpec())
                        && SpecHistory.hasRolledBack(view, service, (int) fingerprint))
                .isPresent();
    }

    /** The new spec of an update. The service may have been scaled since the write was planned. */
    static ServiceSpec target(ServiceWrite write, ServiceSpec present) {
        ServiceSpec after = write.getAfter();
        return after.hasReplicated() && present.hasReplicated()
                && after.getReplicated().equals(write.getBefore().getReplicated())
                        ? after.toBuilder().setReplicated(present.getReplicated()).build()
                        : after;
    }

    static ServiceProgress expecting(String name, ServiceSpec spec) {
        return ServiceProgress.newBuilder().setName(name).setSpec(fingerprint(spec)).build();
    }

    static List<DeployedService> summary(List<ServiceWrite> writes) {
        return writes.stream().map(write -> DeployedService.newBuilder().setName(ServiceWrites.name(write))
                .setAction(ServiceWrites.action(write)).build()).toList();
    }

    /** These names, and those of all services that they need. */
    static Set<String> withDependencies(View view, Collection<String> names) {
        Set<String> all = new TreeSet<>();
        Deque<String> open = new ArrayDeque<>(names);
        while (!open.isEmpty()) {
            String name = open.pop();
            if (all.add(name)) {
                open.addAll(ServiceSettings.DEPENDS_ON.of(present(view, name)));
            }
        }
        return all;
    }
}
