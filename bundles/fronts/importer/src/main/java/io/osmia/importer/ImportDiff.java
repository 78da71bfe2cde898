package io.osmia.importer;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.osmia.client.trial.ControlRequests;
import io.osmia.client.trial.Trial;
import io.osmia.importer.Finding.Outcome;
import io.osmia.model.PredefinedNetworks;
import io.osmia.model.SpecReferences;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.osmia.TrialResponse;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.CreateConfigRequest;
import io.osmia.wire.swarmkit.CreateNetworkRequest;
import io.osmia.wire.swarmkit.CreateSecretRequest;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkSpec;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.StoreSnapshot;
import io.osmia.wire.swarmkit.UpdateSecretRequest;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides for each network, secret, config and service of a swarm whether it is created, and tries each change. */
final class ImportDiff {

    private static final String ENCRYPTED = "encrypted";

    /** An object of the swarm. */
    private record Source(String kind, String name, String id) {}

    private final DataMachines machines;
    private final Trial trial;
    private final boolean stopped;
    private final List<Node> nodes;
    private final List<Finding> findings = new ArrayList<>();
    private final List<ImportStep> changes = new ArrayList<>();

    // The keys of these maps are the ids in the swarm.
    private final Map<String, Source> sources = new HashMap<>();
    private final Map<String, String> existingIds = new HashMap<>();
    private final Map<String, String> trialIds = new HashMap<>();

    /** @param stopped whether services are created without tasks */
    ImportDiff(StoreSnapshot swarm, StoreSnapshot cluster, DataMachines machines, Trial trial, boolean stopped) {
        this.machines = machines;
        this.trial = trial;
        this.stopped = stopped;
        this.nodes = swarm.getNodesList();
        findings.addAll(Leftovers.of(swarm, cluster));
        // Subnets and ports that the cluster chooses come last, so that they cannot take one that a spec names.
        pair(swarm.getNetworksList(), cluster.getNetworksList(), network -> network.getSpec().getAnnotations(),
                network -> network.getSpec().getIpam().getConfigsCount() == 0, this::network);
        pair(swarm.getSecretsList(), cluster.getSecretsList(), secret -> secret.getSpec().getAnnotations(),
                secret -> false, this::secret);
        pair(swarm.getConfigsList(), cluster.getConfigsList(), config -> config.getSpec().getAnnotations(),
                config -> false, this::config);
        pair(swarm.getServicesList(), cluster.getServicesList(), service -> service.getSpec().getAnnotations(),
                service -> ImportedSpecs.hasDynamicPort(service.getSpec()), this::service);
    }

    /** Passes each object of the swarm to the comparing method, together with the cluster's object of the same name. */
    private static <T> void pair(List<T> swarm, List<T> cluster, Function<T, Annotations> annotations,
            Predicate<T> last, BiConsumer<T, @Nullable T> compare) {
        Function<T, String> name = annotations.andThen(Annotations::getName);
        Map<String, T> existing = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        cluster.forEach(object -> existing.put(name.apply(object), object));
        swarm.stream()
                .sorted(Comparator.<T, Boolean>comparing(last::test).thenComparing(name))
                .forEach(object -> compare.accept(object, existing.get(name.apply(object))));
    }

    private void network(Network network, @Nullable Network existing) {
        NetworkSpec spec = network.getSpec();
        Source source = source("network", spec.getAnnotations(), network.getId());
        if (spec.getAnnotations().containsLabels(PredefinedNetworks.LABEL)) {
            use(source, source.name());
        } else if (network.getPendingDelete() || isDefaultIngress(spec)) {
            return;
        } else if (existing == null) {
            attempt(source, Outcome.CREATE, "", ids -> CreateNetworkRequest.newBuilder().setSpec(spec).build());
        } else {
            // A network that was made by hand may replace one that cannot be imported, unless it protects less.
            compare(source, existing.getId(), Differences.between(spec, existing.getSpec()),
                    (!spec.getInternal() || existing.getSpec().getInternal())
                            && (!isEncrypted(spec) || isEncrypted(existing.getSpec())));
        }
    }

    /** SwarmKit creates this network without a driver name. The cluster creates its own with the first published port. */
    private static boolean isDefaultIngress(NetworkSpec spec) {
        return spec.getDriverConfig().getName().isEmpty()
                && (spec.getIngress() || spec.getAnnotations().containsLabels("com.docker.swarm.internal"));
    }

    static boolean isEncrypted(NetworkSpec spec) {
        return spec.getDriverConfig().containsOptions(ENCRYPTED);
    }

    private void secret(Secret secret, @Nullable Secret existing) {
        Source source = source("secret", secret.getSpec().getAnnotations(), secret.getId());
        if (secret.getInternal()) {
            return;
        }
        if (existing == null) {
            attempt(source, Outcome.CREATE, "",
                    ids -> CreateSecretRequest.newBuilder().setSpec(secret.getSpec()).build());
            return;
        }
        List<String> differences = new ArrayList<>(
                Differences.between(secret.getSpec().toBuilder().clearData().build(), existing.getSpec()));
        // No call returns the data of a secret, but an update with other data is refused.
        UpdateSecretRequest sameData = UpdateSecretRequest.newBuilder()
                .setSecretId(existing.getId())
                .setSecretVersion(existing.getMeta().getVersion())
                .setSpec(existing.getSpec().toBuilder().setData(secret.getSpec().getData()))
                .build();
        if (tried(sameData).getId().isEmpty()) {
            differences.add("data");
        }
        comparePayload(source, existing.getId(), differences);
    }

    private void config(Config config, @Nullable Config existing) {
        Source source = source("config", config.getSpec().getAnnotations(), config.getId());
        if (existing == null) {
            attempt(source, Outcome.CREATE, "",
                    ids -> CreateConfigRequest.newBuilder().setSpec(config.getSpec()).build());
        } else {
            comparePayload(source, existing.getId(), Differences.between(config.getSpec(), existing.getSpec()));
        }
    }

    /** A service must not get the secret or config of another application that happens to have the same name. */
    private void comparePayload(Source source, String existingId, List<String> differences) {
        compare(source, existingId, differences, differences.stream().allMatch(Differences.LABELS::equals));
    }

    private void service(Service service, @Nullable Service existing) {
        if (service.getPendingDelete()) {
            return;
        }
        Source source = source("service", service.getSpec().getAnnotations(), service.getId());
        ServiceSpec portable = ImportedSpecs.portable(service.getSpec(), nodes);
        String obstacle = obstacle(portable);
        if (!obstacle.isEmpty()) {
            report(source, existing == null ? Outcome.REFUSED : Outcome.DIFFERS, obstacle);
            return;
        }
        ServiceSpec withoutTasks = ImportedSpecs.stopped(portable);
        ServiceSpec waiting = ImportedSpecs.isJob(portable) ? withoutTasks : ImportedSpecs.besideSwarm(withoutTasks);
        ServiceSpec wanted = stopped || ImportedSpecs.isJob(portable) ? waiting : portable;
        Optional<String> withoutData = machines.obstacle(service).filter(_ -> !stopped);
        if (existing == null) {
            withoutData.ifPresentOrElse(why -> report(source, Outcome.REFUSED, why),
                    () -> attempt(source, Outcome.CREATE, String.join("; ", ImportedSpecs.notes(service, portable)),
                            ids -> CreateServiceRequest.newBuilder()
                                    .setSpec(machines.located(service, resolved(wanted, ids))).build()));
            return;
        }
        ServiceSpec.Builder unlocated = existing.getSpec().toBuilder();
        unlocated.getAnnotationsBuilder().removeLabels(ServiceSettings.FIRST_NODE.key());
        ServiceSpec present = unlocated.build();
        List<String> differences = Differences.between(resolved(portable, trialIds), present);
        boolean isStopped = Stream.of(waiting, withoutTasks) // a stopped import may have all ports
                .anyMatch(spec -> Differences.between(resolved(spec, trialIds), present).isEmpty());
        if (differences.isEmpty() || (isStopped && wanted.equals(waiting))) {
            report(source, Outcome.UNCHANGED, "");
        } else if (isStopped && withoutData.isPresent()) {
            report(source, Outcome.REFUSED, withoutData.get());
        } else if (isStopped && !existing.hasPreviousSpec()) { // with a previous spec, a user has stopped it
            attempt(source, Outcome.UPDATE, "was imported stopped, and is started now",
                    ids -> UpdateServiceRequest.newBuilder()
                            .setServiceId(existing.getId())
                            .setServiceVersion(existing.getMeta().getVersion())
                            .setSpec(machines.located(service, resolved(wanted, ids))).build());
        } else {
            report(source, Outcome.DIFFERS, differsIn(differences));
        }
    }

    /** Why the cluster cannot run the service, apart from the leader's checks; empty if it can. */
    private String obstacle(ServiceSpec spec) {
        if (spec.getTask().getGeneric().getKind().equals("plugin")) {
            return "it installs an engine plugin; run 'docker plugin install' on the nodes";
        }
        List<String> missing = SpecReferences.ids(spec).stream()
                .filter(id -> !trialIds.containsKey(id))
                .distinct()
                .map(id -> Stream.ofNullable(sources.get(id)).map(used -> used.kind() + " " + used.name())
                        .findFirst().orElse(id))
                .toList();
        return missing.isEmpty() ? "" : "needs what is not imported: " + String.join(", ", missing);
    }

    private static ServiceSpec resolved(ServiceSpec spec, Map<String, String> ids) {
        return SpecReferences.withIds(spec, id -> ids.getOrDefault(id, id));
    }

    private Source source(String kind, Annotations annotations, String id) {
        Source source = new Source(kind, annotations.getName(), id);
        sources.put(id, source);
        return source;
    }

    private void attempt(Source source, Outcome outcome, String detail,
            Function<Map<String, String>, Message> request) {
        TrialResponse response = tried(request.apply(trialIds));
        if (response.getId().isEmpty()) {
            report(source, Outcome.REFUSED, response.getRefusal());
        } else {
            trialIds.put(source.id(), response.getId());
            changes.add(new ImportStep(source.id(), request));
            report(source, outcome, detail);
        }
    }

    /** @param usable whether imported services may use the existing object */
    private void compare(Source source, String existingId, List<String> differences, boolean usable) {
        if (usable) {
            use(source, existingId);
        }
        if (differences.isEmpty()) {
            report(source, Outcome.UNCHANGED, "");
        } else {
            report(source, Outcome.DIFFERS, differsIn(differences) + (usable ? "; imported services use it" : ""));
        }
    }

    private static String differsIn(List<String> differences) {
        return "already exists with different " + String.join(", ", differences);
    }

    private void use(Source source, String existingId) {
        existingIds.put(source.id(), existingId);
        trialIds.put(source.id(), existingId);
    }

    private void report(Source source, Outcome outcome, String detail) {
        findings.add(new Finding(source.kind(), source.name(), outcome, detail));
    }

    List<Finding> findings() {
        return findings;
    }

    /** The accepted changes; an object comes after the objects that it refers to. */
    List<ImportStep> changes() {
        return changes;
    }

    /** The ids of the cluster's objects that take the place of the swarm's, by their ids in the swarm. */
    Map<String, String> existingIds() {
        return existingIds;
    }

    private TrialResponse tried(Message request) {
        return trial.run(ControlRequests.wrap(request)).orElseThrow(
                () -> Status.FAILED_PRECONDITION.withDescription(
                        "the manager runs SwarmKit, which cannot check an import; connect to a manager of Osmia")
                        .asRuntimeException());
    }
}
