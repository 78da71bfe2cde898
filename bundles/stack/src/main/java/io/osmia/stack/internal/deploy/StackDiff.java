package io.osmia.stack.internal.deploy;

import io.grpc.Status;
import io.osmia.client.OsmiaClient;
import io.osmia.client.text.Amount;
import io.osmia.client.trial.PayloadKind;
import io.osmia.client.trial.Trial;
import io.osmia.model.PolicyTexts;
import io.osmia.model.PredefinedNetworks;
import io.osmia.model.SpecReferences;
import io.osmia.settings.DockerSocket;
import io.osmia.settings.DockerUpdate;
import io.osmia.settings.OneOffJobs;
import io.osmia.settings.Schedule;
import io.osmia.settings.ServiceWrites;
import io.osmia.stack.internal.spec.NormalForm;
import io.osmia.stack.internal.spec.StackSpecs;
import io.osmia.stack.internal.spec.StackSpecs.Declared;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.model.DeployOptions;
import io.osmia.stack.model.StackChange;
import io.osmia.stack.model.StackException;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.RefusalReason;
import io.osmia.wire.osmia.PolicyFinding;
import io.osmia.wire.osmia.StackServiceChange;
import io.osmia.wire.osmia.TrialRequest;
import io.osmia.wire.osmia.TrialResponse;
import io.osmia.wire.swarmkit.ConfigReference;
import io.osmia.wire.swarmkit.CreateNetworkRequest;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkSpec;
import io.osmia.wire.swarmkit.RemoveServiceRequest;
import io.osmia.wire.swarmkit.SecretReference;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the changes of one deployment. */
public final class StackDiff {

    /** The same spec is submitted again in these states, which resumes the update. */
    private static final Set<UpdateState> PAUSED = Set.of(UpdateState.PAUSED, UpdateState.ROLLBACK_PAUSED);

    private final OsmiaClient client;
    private final StackSpecs specs;
    private final Set<String> left;
    private final DeployOptions options;
    private final Findings findings;
    private final Payloads secrets;
    private final Payloads configs;
    private final Map<String, String> networkIds = new HashMap<>();
    private final List<StackChange> changes = new ArrayList<>();

    /** @param left the names of further services of the files, which stay as they are */
    public StackDiff(OsmiaClient client, StackSpecs specs, Set<String> left, DeployOptions options, Findings findings) {
        this.client = client;
        this.specs = specs;
        this.left = left;
        this.options = options;
        this.findings = findings;
        this.secrets = new Payloads(PayloadKind.SECRET, client, specs.namespace());
        this.configs = new Payloads(PayloadKind.CONFIG, client, specs.namespace());
    }

    public static StackChange removal(Service service) {
        return new StackChange(service.getSpec().getAnnotations().getName(), "",
                TrialRequest.newBuilder()
                        .setRemoveService(RemoveServiceRequest.newBuilder().setServiceId(service.getId())).build(),
                service.getSpec());
    }

    public List<StackChange> changes() {
        return changes(new Images(client, options, findings)::complete, _ -> List.of());
    }

    /** Gives the wanted services their images. */
    public interface Completion {

        /** @param stored the present spec for the name of a service; an empty one for a new service */
        void complete(List<ServiceSpec.Builder> services, Function<String, ServiceSpec> stored);
    }

    /** @param preceding the changes that have to be made before the given ones */
    public List<StackChange> changes(Completion completion, UnaryOperator<List<StackChange>> preceding) {
        Map<String, Network> networks = client.networks().list().stream()
                .collect(Collectors.toMap(network -> network.getSpec().getAnnotations().getName(), network -> network));
        specs.networks().forEach(network -> findings.attempt(() -> network(network, networks.get(network.name()))));
        secrets.choose(specs.secrets(), findings);
        configs.choose(specs.configs(), findings);
        findings.throwIfAny();
        changes.addAll(secrets.changes());
        changes.addAll(configs.changes());
        Map<String, Service> stored = new StoredStack(client, specs.namespace()).services();
        stored.keySet().removeAll(left);
        OtherWriters writers = new OtherWriters(stored, options.prune(), findings);
        services(completion, stored, writers);
        removeOldVersions();
        changes.addAll(0, preceding.apply(changes));
        writers.warn(client, changes);
        return checked(client, changes, findings, this::position);
    }

    private String position(StackChange change, PolicyFinding finding) {
        return (change.kind().equals("network") ? specs.networks() : specs.services()).stream()
                .filter(declared -> declared.name().equals(change.name())).findFirst()
                .map(declared -> declared.source().nearest(finding.getKeyList()).position()).orElse(change.origin());
    }

    /** Has the leader try the changes. */
    public static List<StackChange> checked(OsmiaClient client, List<StackChange> changes, Findings findings) {
        return checked(client, changes, findings, (change, _) -> change.origin());
    }

    private static List<StackChange> checked(OsmiaClient client, List<StackChange> changes,
            Findings findings,
            BiFunction<StackChange, PolicyFinding, String> position) {
        try (Trial trial = new Trial(client.channel())) {
            check(trial, changes, findings, position);
        }
        findings.throwIfAny();
        return changes;
    }

    private void network(Declared<NetworkSpec> wanted, @Nullable Network stored) {
        String name = wanted.name();
        if (stored != null) {
            networkIds.put(name, stored.getId());
            ExistingNetworks.check(wanted, stored.getSpec(), specs.namespace(), findings);
        } else if (PredefinedNetworks.is(name)) {
            networkIds.put(name, name);
        } else if (wanted.external()) {
            throw wanted.source().problem("the external network " + name
                    + " does not exist; create it with 'osmia network create " + name + "'");
        } else {
            changes.add(new StackChange(name, wanted.source().position(),
                    TrialRequest.newBuilder()
                            .setCreateNetwork(CreateNetworkRequest.newBuilder().setSpec(wanted.spec()))));
            networkIds.put(name, changes.getLast().provisionalId());
        }
    }

    private void services(Completion completion, Map<String, Service> stored, OtherWriters writers) {
        Function<String, ServiceSpec> storedSpec =
                name -> stored.getOrDefault(name, Service.getDefaultInstance()).getSpec();
        List<ServiceSpec.Builder> wanted = specs.services().stream()
                .map(service -> withDeployedValues(service, storedSpec.apply(service.name()))).toList();
        findings.throwIfAny();
        completion.complete(wanted, storedSpec);
        wanted.forEach(
                spec -> AutomaticPatches.note(spec, storedSpec.apply(spec.getAnnotations().getName()), findings::warn));
        writers.note(wanted, () -> client.services().list().stream()
                .filter(other -> !left.contains(other.getSpec().getAnnotations().getName())
                        && !OneOffJobs.is(other.getSpec().getTask()))
                .toList());
        // A port or route that moves to another service has to be free first.
        List<StackChange> releasing = new ArrayList<>();
        List<StackChange> others = new ArrayList<>();
        for (int i = 0; i < wanted.size(); i++) {
            Declared<ServiceSpec> declared = specs.services().get(i);
            ServiceSpec.Builder spec = wanted.get(i);
            Service present = stored.remove(declared.name());
            boolean namesReplicas = declared.source().get("deploy").has("replicas");
            boolean releases = present != null && ServiceWrites.releases(present.getSpec(), spec.build());
            Optional<TrialRequest> request =
                    present == null ? Optional.of(create(spec)) : update(spec, namesReplicas, present);
            ServiceSpec former = present == null ? ServiceSpec.getDefaultInstance() : present.getSpec();
            request.map(write -> new StackChange(declared.name(), declared.source().position(), write, former))
                    .ifPresent((releases ? releasing : others)::add);
        }
        if (options.prune()) {
            stored.values().forEach(service -> changes.add(removal(service)));
        } else if (!stored.isEmpty()) {
            findings.warn("the stack has services that the files do not have: " + String.join(", ", stored.keySet())
                    + "; --prune removes them");
        }
        changes.addAll(releasing);
        changes.addAll(CreationOrder.of(others));
    }

    private ServiceSpec.Builder withDeployedValues(Declared<ServiceSpec> service, ServiceSpec stored) {
        ServiceSpec.Builder spec = withReferences(service.spec());
        List<String> underCompose = options.running().entrySet().stream()
                .filter(running -> specs.namespace().serviceKey(running.getKey()).equals(service.source().key()))
                .flatMap(running -> running.getValue().environment().stream()).toList();
        new DeployedValues(service.source(), stored, underCompose, findings).keepIn(spec);
        return spec;
    }

    private ServiceSpec.Builder withReferences(ServiceSpec named) {
        ServiceSpec.Builder spec = named.toBuilder();
        spec.getTaskBuilder().getNetworksBuilderList()
                .forEach(network -> network.setTarget(Objects.requireNonNull(networkIds.get(network.getTarget()))));
        for (SecretReference.Builder secret : spec.getTaskBuilder().getContainerBuilder().getSecretsBuilderList()) {
            Payloads.Reference chosen = secrets.get(secret.getSecretName());
            secret.setSecretId(chosen.id()).setSecretName(chosen.name());
        }
        for (ConfigReference.Builder config : spec.getTaskBuilder().getContainerBuilder().getConfigsBuilderList()) {
            Payloads.Reference chosen = configs.get(config.getConfigName());
            config.setConfigId(chosen.id()).setConfigName(chosen.name());
        }
        return spec;
    }

    /** Adds the refusals to the findings. A service that refers to a refused object is not tried. */
    private static void check(Trial trial, List<StackChange> changes, Findings findings,
            BiFunction<StackChange, PolicyFinding, String> position) {
        CreatedIds ids = new CreatedIds();
        Deque<StackChange> untried = new ArrayDeque<>(changes);
        while (!untried.isEmpty()) {
            // A batch ends before the first change that needs an id from its answers.
            List<StackChange> batch = new ArrayList<>();
            while (!untried.isEmpty() && ids.knowsReferencesOf(untried.getFirst())) {
                batch.add(untried.removeFirst());
            }
            if (batch.isEmpty()) {
                untried.removeFirst();
                continue;
            }
            Optional<List<TrialResponse>> responses =
                    trial.runAll(batch.stream()
                            .map(ids::request).toList(),
                            untried.isEmpty());
            if (responses.isEmpty()) {
                findings.warn(
                        "this manager cannot check the changes beforehand, so a refusal may leave the stack half deployed");
                return;
            }
            for (int i = 0; i < batch.size(); i++) {
                note(batch.get(i), responses.get().get(i), ids, findings, position);
            }
        }
    }

    private static void note(StackChange change, TrialResponse response, CreatedIds ids, Findings findings,
            BiFunction<StackChange, PolicyFinding, String> position) {
        List<PolicyFinding> found = response.getFindingsList();
        found.forEach(finding -> report(position.apply(change, finding), change, finding, findings));
        String refusal = response.getRefusal();
        RefusalCode code = RefusalReason.of(response).code();
        if (refusal.isEmpty()) {
            ids.put(change, response.getId());
        } else if (found.stream().noneMatch(PolicyFinding::getRefuses) && code != RefusalCode.STALE_VERSION) {
            findings.add(new StackException((change.origin().isEmpty() ? "" : change.origin() + ": ") + "cannot "
                    + change + ": " + refusal
                    + (code == RefusalCode.TOO_LITTLE_MEMORY ? "; " + Amount.UNIT_ADVICE : "")));
        }
    }

    private static void report(String position, StackChange change, PolicyFinding finding, Findings findings) {
        String start = position.isEmpty() ? "" : position + ": ";
        if (finding.getRefuses()) {
            findings.add(new StackException(start + "cannot " + change + ": " + PolicyTexts.of(finding)));
        } else {
            findings.warn(start + change.kind() + " " + change.name() + ": " + PolicyTexts.of(finding));
        }
    }

    private static TrialRequest create(ServiceSpec.Builder spec) {
        return TrialRequest.newBuilder()
                .setCreateService(CreateServiceRequest.newBuilder().setSpec(DockerSocket.mark(spec.build()))).build();
    }

    /** Empty if the service stays as it is, and so keeps its previous spec for a rollback. A job without a schedule runs again at each deployment. */
    private static Optional<TrialRequest> update(ServiceSpec.Builder wanted, boolean namesReplicas, Service stored) {
        ServiceSpec present = stored.getSpec();
        wanted.getTaskBuilder().setForceUpdate(present.getTask().getForceUpdate());
        if (keepsTasks(wanted.getTask(), present.getTask())) {
            wanted.setTask(withPlacementAndCredentials(present.getTask(), wanted.getTask()));
        }
        if (NormalForm.differences(wanted.getEndpoint(), present.getEndpoint()).isEmpty()) {
            wanted.setEndpoint(present.getEndpoint());
        }
        ServiceSpec spec = DockerUpdate.of(wanted.build(), namesReplicas, present);
        boolean stays =
                NormalForm.differences(spec, present).isEmpty() && !PAUSED.contains(stored.getUpdateStatus().getState())
                        && (Schedule.isPeriodic(spec) || !(spec.hasReplicatedJob() || spec.hasGlobalJob()));
        return stays ? Optional.empty()
                : Optional.of(TrialRequest.newBuilder().setUpdateService(UpdateServiceRequest.newBuilder()
                        .setServiceId(stored.getId()).setServiceVersion(stored.getMeta().getVersion()).setSpec(spec))
                        .build());
    }

    /** Whether running tasks can stay. */
    public static boolean keepsTasks(TaskSpec wanted, TaskSpec present) {
        return NormalForm.differences(wanted, present).stream()
                .allMatch(path -> path.matches("force_update|placement.*|container\\.pull_options.*"));
    }

    /** The orchestrator keeps running tasks whose spec differs only in one of these two. */
    private static TaskSpec withPlacementAndCredentials(TaskSpec present, TaskSpec wanted) {
        TaskSpec.Builder task = present.toBuilder();
        if (!wanted.getPlacement().equals(present.getPlacement())) {
            task.setPlacement(wanted.getPlacement());
        }
        if (wanted.getContainer().hasPullOptions()) {
            task.getContainerBuilder().setPullOptions(wanted.getContainer().getPullOptions());
        }
        return task.build();
    }

    private Stream<ServiceSpec> formerSpecs() {
        return ExpectedStatus.emptyOn(() -> new StoredStack(client, specs.namespace()).revisions().stream()
                .flatMap(revision -> revision.getChangesList().stream()).map(StackServiceChange::getFormer),
                Status.Code.UNIMPLEMENTED)
                .orElse(Stream.empty());
    }

    /** A version stays while a present or previous spec or the history of the stack has it, so that a rollback finds it. */
    private void removeOldVersions() {
        if (secrets.otherVersions().isEmpty() && configs.otherVersions().isEmpty()) {
            return;
        }
        Set<String> used = Stream.concat(formerSpecs(), client.services().list().stream()
                .flatMap(service -> Stream.of(service.getSpec(), service.getPreviousSpec())))
                .flatMap(spec -> SpecReferences.ids(spec).stream())
                .collect(Collectors.toSet());
        secrets.otherVersions().stream().filter(old -> !used.contains(old.getId()))
                .map(old -> Payloads.removal(PayloadKind.SECRET, old))
                .forEach(changes::add);
        configs.otherVersions().stream().filter(old -> !used.contains(old.getId()))
                .map(old -> Payloads.removal(PayloadKind.CONFIG, old))
                .forEach(changes::add);
    }
}
