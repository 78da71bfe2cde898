package com.example.controller;

import com.google.protobuf.Any;
import com.google.protobuf.StringValue;
import io.osmia.client.Event;
import io.osmia.client.OsmiaClient;
import io.osmia.client.ResourceCatalog;
import io.osmia.embed.EmbeddedNode;
import io.osmia.embed.NodeBuilder;
import io.osmia.embed.Osmia;
import io.osmia.wire.swarmkit.Service;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Predicate;

/** Runs the controller on three managers, plays its user, and stops the leader half way. The argument is a new folder. */
public final class Main {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    public static void main(String[] args) {
        Path dir = Path.of(args[0]);
        try (EmbeddedNode one = start(Osmia.node(), dir, "one");
                EmbeddedNode two = start(joining(one), dir, "two");
                EmbeddedNode three = start(joining(one), dir, "three")) {
            OsmiaClient client = three.client();
            ResourceCatalog greeters = client.resources(Greeter.KIND).register("Processes that print a greeting");

            IO.println("creating three objects, one of them wrong");
            greeters.create("broken", StringValue.of("no Struct"));
            greeters.create("english", new Greeter("hello", 1).payload());
            greeters.create("french", new Greeter("bonjour", 1).payload());
            show(client, "english", service -> true);
            show(client, "french", service -> true);

            IO.println("stopping the node one");
            one.close();

            IO.println("changing an object, and removing another");
            greeters.remove("french");
            greeters.update("english",
                    object -> object.toBuilder().setPayload(Any.pack(new Greeter("hello", 2).payload())).build());
            show(client, "english", service -> service.getSpec().getReplicated().getReplicas() == 2);

            IO.println("removing a service whose object still exists");
            client.services().remove("english");
            show(client, "english", service -> true);

            IO.println("services at the end: " + client.linearizable().services().list().stream()
                    .map(service -> service.getSpec().getAnnotations().getName()).toList());
        }
    }

    private static NodeBuilder joining(EmbeddedNode manager) {
        String token = manager.client().clusters().list().getFirst().getRootCa().getJoinTokens().getManager();
        return Osmia.node().join(manager.address(), token);
    }

    private static EmbeddedNode start(NodeBuilder builder, Path dir, String name) {
        EmbeddedNode node = builder.stateDir(dir.resolve(name))
                .hostname(name)
                .flag("--allow-host-processes", "true")
                .stopTasksOnClose()
                .start();
        node.whileLeading(client -> new GreeterController(client, name).run());
        return node;
    }

    /** Waits until the controller has given the service the expected spec, and until its tasks run. */
    private static void show(OsmiaClient client, String name, Predicate<Service> expected) {
        try (var events = client.services().watch()) {
            Service service = events.map(Event::object)
                    .filter(each -> each.getSpec().getAnnotations().getName().equals(name) && expected.test(each))
                    .findFirst().orElseThrow();
            client.services().handle(service.getId()).awaitConverged(TIMEOUT);
            IO.println("the service " + name + " has converged: replicas=" + service.getSpec().getReplicated().getReplicas());
        }
    }
}
