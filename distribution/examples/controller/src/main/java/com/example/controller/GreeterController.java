package com.example.controller;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.OsmiaClient;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;

/**
 * Keeps a service for each {@link Greeter}, under the same name. An event only says which name to look at; the decision follows
 * from the present state. So a new leader needs nothing from the former one, and a repeated event does no harm.
 */
final class GreeterController {

    private final OsmiaClient client;
    private final String nodeName;

    GreeterController(OsmiaClient client, String nodeName) {
        this.client = client.linearizable();
        this.nodeName = nodeName;
    }

    /** Runs until the thread is interrupted or a watch fails. Each watch begins with the objects that exist. */
    void run() throws InterruptedException, ExecutionException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                var greeters = client.resources(Greeter.KIND).watch();
                var services = client.services().watch()) {
            var watches = new ExecutorCompletionService<>(threads);
            watches.submit(() -> greeters.forEach(event -> check(event.object().getAnnotations().getName())), null);
            watches.submit(() -> services.filter(event -> isOwn(event.object()))
                    .forEach(event -> check(event.object().getSpec().getAnnotations().getName())), null);
            try {
                watches.take().get();
            } finally {
                threads.shutdownNow();
            }
        }
    }

    /** One wrong object must not stop the work on the others. */
    private synchronized void check(String name) {
        try {
            reconcile(name);
        } catch (IllegalArgumentException e) {
            report("skips " + name + ": " + e.getMessage());
        } catch (StatusRuntimeException e) {
            Status.Code code = e.getStatus().getCode();
            if (code != Status.Code.INVALID_ARGUMENT && code != Status.Code.ALREADY_EXISTS) {
                throw e;
            }
            report("skips " + name + ": " + e.getStatus().getDescription());
        }
    }

    private void reconcile(String name) {
        Optional<Resource> object = client.resources(Greeter.KIND).named(name);
        Optional<Service> service = client.services().named(name).filter(GreeterController::isOwn);
        if (object.isEmpty()) {
            service.ifPresent(orphan -> {
                client.services().remove(orphan.getId());
                report("has removed the service " + name);
            });
            return;
        }
        Greeter greeter = Greeter.of(object.get());
        if (service.isEmpty()) {
            client.services().create(greeter.applyTo(ServiceSpec.getDefaultInstance(), name));
            report("has created the service " + name);
        } else if (!greeter.applyTo(service.get().getSpec(), name).equals(service.get().getSpec())) {
            client.services().update(service.get().getId(), spec -> greeter.applyTo(spec, name));
            report("has updated the service " + name);
        }
    }

    private static boolean isOwn(Service service) {
        return service.getSpec().getAnnotations().containsLabels(Greeter.KIND);
    }

    private void report(String text) {
        IO.println("  " + nodeName + " " + text);
    }
}
