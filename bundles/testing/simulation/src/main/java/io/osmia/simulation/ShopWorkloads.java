package io.osmia.simulation;

import io.osmia.model.Subnet;
import io.osmia.wire.ProbeDetails;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Lets the workloads of the {@link ShopStack} behave as programs do. It sees only the machines. */
final class ShopWorkloads {
    /**
     * @param address in the ingress network; empty without a published port
     * @param duration until a job has done its work, or a late flaw shows
     */
    record Workload(SimulatedTask process, String service, Release release, String address, Instant began,
            Duration duration) {
        String machine() {
            return process.task().getNodeId();
        }

        String slot() {
            return Rules.slot(process.task());
        }
    }

    static final String PRIMARY = "primary";

    private final SimulatedCluster cluster;

    /** Whether a web server exits without its database. Otherwise it turns unready. */
    private final boolean webExits;

    /** Whether a migration fails on a newer schema. */
    private final boolean refusesNewerSchema;

    /** By the id of their task. */
    private final SortedMap<String, Workload> running = new TreeMap<>();
    private final Set<Workload> wedged = new HashSet<>();
    private Predicate<Workload> isOutOfOrder = _ -> false;
    private String cutOff = "";
    private Instant cutOffKnown = Instant.MAX;
    private int schema;
    private String primaryId = "";
    private Instant cacheDownUntil = Instant.EPOCH;

    ShopWorkloads(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.webExits = !cluster.chance().in(3);
        this.refusesNewerSchema = cluster.chance().in(2);
    }

    void tick() {
        for (Workload gone : running.values().stream().filter(workload -> !workload.process.runs()).toList()) {
            running.values().remove(gone);
            boolean wasMigrating = gone.service.equals("migrate") && gone.release.number() > schema;
            Rules.require(!wasMigrating || !cluster.machine(gone.machine()).running(), "no migration is cut off",
                    gone.release);
        }
        for (Machine machine : cluster.machines()) {
            machine.runningTasks()
                    .forEach(process -> running.computeIfAbsent(process.task().getId(), _ -> begin(process)));
        }
        boolean hasDatabase = hasDatabase();
        List.copyOf(running.values())
                .forEach(workload -> step(workload, hasDatabase && !workload.machine().equals(cutOff)));
    }

    /**
     * @param machine its workloads do not reach the database; empty for none
     * @param known from when on the cluster has to know that
     */
    void cutOff(String machine, Instant known) {
        cutOff = machine;
        cutOffKnown = known;
    }

    private Workload begin(SimulatedTask process) {
        String service = ShopStack.key(process.task());
        Release release = Release.parse(process.task().getSpec().getContainer().getImage());
        Rules.require(!service.equals("web") || release.number() <= schema, "no code starts before its schema",
                release);
        String address =
                process.task().getNetworksList().stream().filter(one -> one.getNetwork().getSpec().getIngress())
                        .map(one -> Subnet.withoutBits(one.getAddresses(0))).findFirst().orElse("");
        return new Workload(process, service, release, address, cluster.now(),
                cluster.chance().millis(60_000, 180_000));
    }

    private void step(Workload workload, boolean hasDatabase) {
        boolean isDue = cluster.now().isAfter(workload.began.plus(workload.duration));
        boolean isWeb = workload.service.equals("web");
        Release.Flaw flaw = workload.release.flaw();
        if ((isDue && flaw == Release.Flaw.FAILING) || (isWeb && webExits && !hasDatabase)) {
            exit(workload, 1);
        } else if (workload.service.equals("migrate")) {
            migrate(workload, hasDatabase, isDue);
        } else if (workload.service.equals("batch") && isDue) {
            exit(workload, 0);
        } else {
            boolean lacksBackend = isWeb && (cluster.now().isBefore(cacheDownUntil) || !hasDatabase);
            workload.process
                    .setImpaired(lacksBackend || (isDue && flaw == Release.Flaw.STALLING) || wedged.contains(workload)
                            || isOutOfOrder.test(workload));
        }
    }

    /** A migration that fails by itself leaves the schema as it was. */
    private void migrate(Workload job, boolean hasDatabase, boolean isDue) {
        Rules.require(!job.machine().equals(cutOff) || job.began.isBefore(cutOffKnown),
                "no migration is sent to a machine that is cut off", job.machine());
        int wanted = job.release.number();
        if (!hasDatabase || (wanted < schema && refusesNewerSchema)) {
            exit(job, 1);
        } else if (isDue || wanted <= schema) {
            schema = Math.max(schema, wanted);
            exit(job, 0);
        }
    }

    void exit(Workload workload, int code) {
        running.values().remove(workload);
        workload.process.end(code);
    }

    /** The members of pg replace a missing primary if they have a majority. Returns whether they have done that. */
    boolean electPrimary() {
        if (!primary().isEmpty() || answering("pg").size() < 2) {
            return false;
        }
        SimulatedTask elected = cluster.chance().of(answering("pg")).process;
        primaryId = elected.task().getId();
        elected.setRoles(List.of(PRIMARY), new ProbeDetails(false, List.of(), List.of(PRIMARY)));
        return true;
    }

    boolean isPrimary(String slot) {
        return running.get(primaryId) instanceof Workload member && Rules.isCalled(member.process.task(), slot);
    }

    /** The primary's address, or none. A primary gives up its role at its stop signal. */
    List<String> primary() {
        return running.get(primaryId) instanceof Workload member && member.process.answers() && !member.process.ending()
                ? List.of(member.address)
                : List.of();
    }

    boolean hasDatabase() {
        return !answering("db").isEmpty();
    }

    Collection<Workload> all() {
        return running.values();
    }

    List<Workload> of(String service) {
        return running.values().stream().filter(workload -> workload.service.equals(service)).toList();
    }

    List<Workload> answering(String service) {
        return of(service).stream().filter(workload -> workload.process.answers()).toList();
    }

    /** The workload fails its probe for this time. */
    void wedge(Workload workload, Duration time) {
        wedged.add(workload);
        workload.process.setImpaired(true);
        cluster.after(time, () -> wedged.remove(workload));
    }

    /** These workloads fail their probes until the next call, also after a restart. */
    void putOutOfOrder(Predicate<Workload> which) {
        isOutOfOrder = which;
    }

    /** The cache is outside of the cluster. Web servers are unready without it. */
    void loseCache(Duration time) {
        cacheDownUntil = cluster.now().plus(time);
    }
}
