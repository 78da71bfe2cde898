package io.osmia.itests.bench;

import io.grpc.Context;
import io.osmia.control.calls.StoreAccess;
import io.osmia.control.calls.TaskCalls;
import io.osmia.model.Ownership;
import io.osmia.scheduler.internal.DryRunPlugins;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Teams;
import io.osmia.store.Tx;
import io.osmia.store.loop.CountingIds;
import io.osmia.store.machine.LocalStore;
import io.osmia.transport.Caller;
import io.osmia.wire.ClientRole;
import io.osmia.wire.osmia.Team;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Extension;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The lists of a deployer with 5 services and 100 tasks, alone and among 1,000 such teams, on a store in memory. */
public final class TeamBench {

    private static final String DEPLOYER = ClientRole.DEPLOYER.inCertificate(List.of("t0"));
    private static final int ROUNDS = 10_000;

    private TeamBench() {}

    public static void main(String[] arguments) throws Exception {
        Figures.machine();
        for (int teams : List.of(1, 1_000)) {
            try (LocalStore store = new LocalStore(Instant::now);
                    DryRunPlugins placement =
                            DryRunPlugins.of(Instant::now, SchedulerBench.PLUGINS::plugins, Map::of)) {
                store.update(1, tx -> tx.create(Table.EXTENSIONS, Extension.newBuilder().setId("teams")
                        .setAnnotations(Annotations.newBuilder().setName(Teams.KIND)).build()));
                IntStream.range(0, teams).forEach(number -> store.update(1, tx -> addTeam(tx, "t" + number)));
                StoreAccess access = new StoreAccess(store, 1, Instant::now, new CountingIds());
                TaskCalls tasks = new TaskCalls(access, placement.rules());
                ListTasksRequest.Builder same = ListTasksRequest.newBuilder();
                IntStream.range(0, 5).forEach(service -> same.getFiltersBuilder().addServiceIds("t0_" + service));
                Function<Tx, Service> write =
                        tx -> tx.update(Table.SERVICES, tx.find(Table.SERVICES, By.name("t0_0")).getFirst());
                String operator = ClientRole.OPERATOR.inCertificate();
                measure(teams + " teams, a deployer lists its tasks", DEPLOYER,
                        () -> list(tasks, ListTasksRequest.getDefaultInstance()));
                measure(teams + " teams, an operator lists the same", operator, () -> list(tasks, same.build()));
                measure(teams + " teams, an operator writes", operator, () -> access.write(write));
                measure(teams + " teams, the same without the checks", operator, () -> store.update(1, write));
            }
        }
    }

    private static Resource addTeam(Tx tx, String name) {
        for (int number = 0; number < 5; number++) {
            Service.Builder service = Service.newBuilder().setId(name + "_" + number);
            Annotations annotations = service.getSpecBuilder().getAnnotationsBuilder().setName(service.getId())
                    .putLabels(Ownership.STACK_LABEL, name).build();
            tx.create(Table.SERVICES, service.build());
            for (int slot = 1; slot <= 20; slot++) {
                tx.create(Table.TASKS, Task.newBuilder().setId(service.getId() + "." + slot)
                        .setServiceId(service.getId()).setSlot(slot).setServiceAnnotations(annotations).build());
            }
        }
        return tx.create(Table.RESOURCES,
                Teams.resource(Team.newBuilder().setName(name).addStacks(name).build()).setId(name).build());
    }

    private static void list(TaskCalls tasks, ListTasksRequest request) {
        if (tasks.list(request).getTasksCount() != 100) {
            throw new IllegalStateException("the list does not have the 100 tasks of one team");
        }
    }

    /** The first half of the calls warms up the JVM. */
    private static void measure(String what, String role, Runnable call) {
        List<Double> micros = new ArrayList<>();
        Context.current().withValue(Caller.KEY, new Caller("bench", role, "", "", false)).run(() -> {
            while (micros.size() < 2 * ROUNDS) {
                long begin = System.nanoTime();
                call.run();
                micros.add(Figures.millisSince(begin) * 1_000);
            }
        });
        Figures.print(what, micros.subList(ROUNDS, micros.size()), "us");
    }
}
