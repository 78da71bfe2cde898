package io.osmia.simulation;

import io.grpc.Context;
import io.grpc.Status;
import io.osmia.api.notification.Problem;
import io.osmia.control.Refusal;
import io.osmia.control.admission.Policies;
import io.osmia.control.calls.StoreAccess;
import io.osmia.deployments.internal.DeploymentDriver;
import io.osmia.deployments.internal.DeploymentParts;
import io.osmia.deployments.internal.DeploymentRecords;
import io.osmia.localvolumes.SlotBackups;
import io.osmia.store.By;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.osmia.StoredDeployment;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Submits deployments of one stack to the simulated leaders, as a client does that repeats its calls. */
final class Deployments {

    static final String STACK = "shop";

    private final SimulatedCluster cluster;
    private final Visitors visitors;
    private @Nullable SlotBackups backups;
    private boolean enabled;
    private int submitted;
    private int untilDeath;
    private List<Problem> problems = List.of();

    Deployments(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.visitors = new Visitors(cluster);
    }

    /** See {@link Visitors#set}. */
    void visit(String service, List<String> words) {
        enable();
        visitors.set(service, words);
    }

    /** Enables the loop; see {@link SimulatedCluster#haveJobs}. */
    void enable() {
        if (!enabled && cluster.leader() instanceof Leader leader) {
            leader.runDeployments();
        }
        enabled = true;
    }

    /** Call it before the first deployment. */
    void use(SlotBackups shared) {
        backups = shared;
    }

    List<Problem> problems() {
        return problems;
    }

    boolean isEnabled() {
        return enabled;
    }

    DeploymentDriver driver(Store store, long term) {
        StoreAccess access = new StoreAccess(new CrashingStore(store, () -> --untilDeath == 0), term, cluster.clock(),
                cluster.ids());
        return new DeploymentDriver(
                new DeploymentParts(access, cluster.placement(), Policies.NONE,
                        Objects.requireNonNullElseGet(backups,
                                () -> new SimulatedBackups(cluster, new Users(cluster))),
                        _ -> List.of(), visitors),
                found -> problems = found, _ -> {});
    }

    /** The leader dies at this step of its loop for deployments: 1 is before the next transaction, 2 after it, and so on. */
    void killLeaderAt(int step) {
        untilDeath = step;
    }

    boolean hasKilledLeader() {
        return untilDeath <= 0;
    }

    /**
     * Submits a line such as {@code deploy atomic unattended; migrate; web image=steady-2; old remove}. Each part after the first
     * writes one service, with the words of {@link Settings}, or only watches it, as {@code db watch} does. The first part may also have
     * {@code back-up}, {@code by-plugin}, and {@code timeout} for one of five minutes.
     */
    void submit(String line) {
        cluster.history().add("%s", line);
        enable();
        List<String> parts = List.of(line.split("; "));
        SubmitDeploymentRequest.Builder request = SubmitDeploymentRequest.newBuilder().setStack(STACK)
                .setId(Integer.toString(++submitted))
                .setAtomic(parts.getFirst().contains("atomic")).setUnattended(parts.getFirst().contains("unattended"));
        request.setBackUp(parts.getFirst().contains("back-up"));
        if (parts.getFirst().contains("timeout")) {
            request.setTimeout(Times.of(Duration.ofMinutes(5)));
        }
        for (String part : parts.subList(1, parts.size())) {
            List<String> words = List.of(part.split(" "));
            if (words.contains("watch")) {
                request.addWatched(words.getFirst());
            } else {
                request.addWrites(write(words));
            }
        }
        String author = parts.getFirst().contains("by-plugin") ? "plugin" : "user";
        call(author, driver -> driver.submit(request.build()));
    }

    /** Submits as the current caller, who gets no answer if the leader dies. */
    Deployment submitOnce(SubmitDeploymentRequest request) {
        cluster.history().add("%s is submitted", request.getSource());
        List<Deployment> answer = new ArrayList<>();
        Context caller = Context.current();
        Context.ROOT.run(() -> Objects.requireNonNull(cluster.leader())
                .call(driver -> caller.run(() -> answer.add(driver.submit(request)))));
        return answer.stream().findFirst()
                .orElseThrow(() -> new Refusal(Status.Code.CANCELLED, "the leader has died").exception());
    }

    Deployment get(String id) {
        return all().stream().filter(one -> one.getId().equals(id)).findFirst()
                .orElseThrow(() -> Refusal.notFound("deployment", id).exception());
    }

    private ServiceWrite write(List<String> words) {
        ServiceWrite.Builder write = ServiceWrite.newBuilder();
        ServiceSpec present = specs(cluster.view()).get(words.getFirst());
        if (present != null) {
            write.setBefore(present).setAfter(present);
        } else {
            Settings.set(Settings.usual(write.getAfterBuilder()),
                    List.of("name=" + words.getFirst(), "stack=" + STACK, "image=steady", "replicas=1"));
        }
        if (words.contains("remove")) {
            return write.clearAfter().build();
        }
        new Users(cluster).enableLoops(Settings.set(write.getAfterBuilder(), words.subList(1, words.size())).build());
        return write.build();
    }

    void cancel() {
        cluster.history().add("the last deployment is cancelled");
        call("user", driver -> driver.cancel(all().getLast(), "it was cancelled"));
    }

    private void call(String author, Function<DeploymentDriver, Deployment> call) {
        List<Deployment> answer = new ArrayList<>();
        while (true) {
            if (cluster.leader() instanceof Leader leader) {
                leader.call(driver -> Users.as(author).run(() -> answer.add(call.apply(driver))));
            }
            if (!answer.isEmpty()) {
                return;
            }
            cluster.run(Duration.ofSeconds(1));
        }
    }

    /** The oldest first. */
    List<Deployment> all() {
        return DeploymentRecords.all(cluster.view()).stream().map(StoredDeployment::getDeployment).toList();
    }

    /** By name. A service that a deployment has created does not have its name as its id. */
    static SortedMap<String, ServiceSpec> specs(View view) {
        SortedMap<String, ServiceSpec> specs = new TreeMap<>();
        view.find(Table.SERVICES, By.ALL)
                .forEach(service -> specs.put(service.getSpec().getAnnotations().getName(), service.getSpec()));
        return specs;
    }

    static SortedMap<String, String> images(View view) {
        SortedMap<String, String> images = new TreeMap<>();
        specs(view).forEach((name, spec) -> images.put(name, spec.getTask().getContainer().getImage()));
        return images;
    }

    /** The deployments, the images that they have left, and their problems. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (Deployment deployment : all()) {
            lines.add(Stream
                    .of(deployment.getId() + " " + deployment.getState(), deployment.getFailure().getReason(),
                            deployment.getReason())
                    .filter(text -> !text.isEmpty()).collect(Collectors.joining("; "))
                    .replaceAll("task 0\\w+", "task ID"));
        }
        lines.add("specs: " + images(cluster.view()));
        problems.forEach(problem -> lines.add(problem.severity() + " " + problem.code()));
        return lines;
    }
}
