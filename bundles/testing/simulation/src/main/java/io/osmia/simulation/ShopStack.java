package io.osmia.simulation;

import io.osmia.stack.Stack;
import io.osmia.stack.internal.compose.TreeFiles;
import io.osmia.stack.model.StackInput;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The application of the simulated year, as the guides for production recommend it. Only some years tune its updates. */
final class ShopStack {
    static final List<String> MACHINES = List.of("a", "b", "c", "d");

    /** Reads the variables of a {@link ShopCommit}. */
    static final String FILE = """
            services:
              db:
                image: db:stable
                volumes: ["data:/data"]
                labels: &probe {osmia.ready: "tcp://:80"}
                deploy:
                  labels: &data {osmia.backup: "@daily", osmia.auto-update: deploy}
                  resources: {reservations: {memory: 2g}}
              pg:
                image: pg:stable
                volumes: ["pg:/data"]
                ports: ["5432:5432"]
                labels: {<<: *probe, osmia.role.primary: "tcp://:81"}
                deploy:
                  replicas: 3
                  placement: {max_replicas_per_node: 1}
                  labels: *data
                  resources: {reservations: {memory: 2g}}
              migrate:
                image: migrate:${migrate}
                depends_on: [db]
                deploy:
                  mode: replicated-job
                  restart_policy: {condition: on-failure, max_attempts: 2}
              web:
                image: web:${web}
                ports: ["80:80"]
                labels: *probe
                depends_on:
                  migrate: {condition: service_completed_successfully}
                deploy:
                  labels: {osmia.autoscale: "min=2,max=8,cpu=70%", osmia.route: "shop.example.org:80"}
                  ${tuned} {order: start-first, failure_action: rollback, monitor: "${monitor}"}
                  resources: {reservations: {memory: "${web_memory}"}}
              worker:
                image: worker:${worker}
                ports: ["81:80"]
                labels: *probe
                deploy:
                  replicas: 2
                  labels: {osmia.route: "jobs.example.org:80"}
                  ${tuned} {order: start-first, monitor: "${monitor}"}
                  resources: {reservations: {memory: "${worker_memory}"}}
              gallery:
                image: gallery:good-0
                volumes: ["uploads:/srv/uploads"]
                deploy:
                  replicas: 2
                  ${tuned} {order: start-first}
              thumbnails:
                image: thumbnails:good-0
                volumes: ["uploads:/srv/uploads"]
              cache:
                image: cache:good-0
                volumes: ["pages:/var/cache/pages"]
              mail:
                image: mail:good-0
              batch:
                image: batch:good-0
                deploy:
                  mode: replicated-job
                  replicas: 3
                  labels: {osmia.schedule: "@every 24h", osmia.priority: "-10"}
                  resources: {reservations: {memory: 4g}}
            networks:
              default: {name: backend, external: true}
            volumes:
              data: {name: data}
              uploads: {name: uploads}
              pages: {name: pages}
              pg: {name: "pg-{{.Task.Slot}}"}
            """;

    private ShopStack() {}

    /** The name and the id of the service with this key in the file. */
    static String service(String key) {
        return Deployments.STACK + "_" + key;
    }

    static String key(Task task) {
        return task.getServiceId().substring(service("").length());
    }

    /** These services, and those that cannot answer without one of them. */
    static Set<String> withDependents(Collection<String> keys) {
        Set<String> all = new TreeSet<>(keys);
        if (all.contains("db")) {
            all.add("web");
        }
        return all;
    }

    /** The databases whose volumes are on the machine. */
    static Set<String> withDataOn(Machine machine) {
        Set<String> keys = new TreeSet<>();
        if (machine.disk.has("data")) {
            keys.add("db");
        }
        if (machine.disk.present().stream().anyMatch(volume -> volume.startsWith("pg-"))) {
            keys.add("pg");
        }
        return keys;
    }

    /** The services that have a workload or their data on the machine. */
    static Set<String> touchedBy(Machine machine) {
        Set<String> keys = withDataOn(machine);
        machine.allTasks().stream().filter(task -> task.status().getStateValue() <= TaskState.RUNNING_VALUE)
                .forEach(task -> keys.add(key(task.task())));
        return keys;
    }

    static List<ServiceSpec> specs(ShopCommit commit) {
        StackInput input =
                TreeFiles.input(commit, Path.of(""), List.of(ShopCommit.FILE), Map.of(), false, _ -> {});
        return Stack.read(Deployments.STACK, input, _ -> {}).services();
    }

    static void create(SimulatedCluster cluster, Users users, ShopCommit first) {
        for (String name : MACHINES) {
            cluster.machine(name).describe(machine -> Settings.set(machine, List.of("memory=8g")));
            users.join(name);
        }
        users.network("ingress", true);
        users.network("backend", false);
        cluster.run(Duration.ofSeconds(3));
        for (ServiceSpec spec : specs(first)) {
            String pinned = spec.getTask().getContainer().getImage() + "@" + Release.FIRST.digest();
            users.create(spec.getAnnotations().getName(), false, _ -> Users.image(pinned).apply(spec.toBuilder()));
        }
    }
}
