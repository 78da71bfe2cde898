package io.osmia.stack.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.StackPlan;
import io.osmia.client.plugin.StackRequest;
import io.osmia.settings.Schedule;
import io.osmia.stack.Stack;
import io.osmia.stack.StackChanges;
import io.osmia.stack.Stacks;
import io.osmia.stack.internal.compose.TreeFiles;
import io.osmia.stack.internal.deploy.DataChanges;
import io.osmia.stack.internal.deploy.NodeContents;
import io.osmia.stack.internal.deploy.StoredStack;
import io.osmia.stack.internal.deploy.Writer;
import io.osmia.stack.internal.spec.Namespace;
import io.osmia.stack.internal.spec.NormalForm;
import io.osmia.stack.model.DeployOptions;
import io.osmia.stack.model.StackChange;
import io.osmia.stack.model.StackException;
import io.osmia.stack.model.StackInput;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.StackRevision;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The changes of one deployment that are still to be made. */
final class ControllerPlan implements StackPlan {

    private final ManagedChannel channel;
    private final OsmiaClient client;
    private final StackRequest request;
    private final StoredStack stored;
    private final NodeContents nodes;
    private final RegistryOutages outages = new RegistryOutages();
    private final List<String> mounts = new ArrayList<>();
    private final List<String> refusals = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<StackChange> changes = new ArrayList<>();
    private final Map<String, String> services = new TreeMap<>();
    private final Set<String> changedServices = new TreeSet<>();

    private boolean atomic = true;

    ControllerPlan(ManagedChannel channel, OsmiaClient operator, StackRequest request) {
        this.channel = channel;
        this.client = OsmiaClient.over(ClientInterceptors.intercept(channel, outages)).linearizable();
        this.request = request;
        this.stored = new StoredStack(client, new Namespace(request.stack()));
        this.nodes = new NodeContents(operator);
        try {
            plan(read(client, request, warnings::add));
        } catch (StackException e) {
            refusals.addAll(e.problems());
        } catch (InvalidPathException e) {
            refusals.add("a file has an unusable name: " + e.getMessage());
        }
        if (refusals.isEmpty()) {
            outages.requireNone();
        }
    }

    private void plan(Stack stack) {
        services.putAll(stack.positions());
        // An unattended deployment may have been taken back since, so the cluster does not tell what is left to do.
        if (submitted().orElse(null) instanceof Deployment earlier && request.unattended()) {
            earlier.getChangesList().forEach(change -> changedServices.add(change.getName()));
            changedServices.retainAll(services.keySet());
            mounts.addAll(earlier.getMountsList());
            return;
        }
        DeployOptions options =
                new DeployOptions(request.prune(), DeployOptions.Resolve.CHANGED, _ -> Optional.empty());
        StackChanges all = stack.changes(client, options, warnings::add);
        mounts.addAll(all.mounts());
        select(all.changes());
        atomic = stack.isAtomic(changes);
        if (request.unattended()) {
            changes.replaceAll(new SharedDigests(client, stack.services(), stored.services())::applyTo);
            changes.forEach(this::requireImage);
        }
    }

    private void requireImage(StackChange change) {
        String image = change.spec().getTask().getContainer().getImage();
        if (outages.isMissing(image) && !image.equals(change.former().getTask().getContainer().getImage())
                && !nodes.mayHaveImage(change.spec().getTask())) {
            throw Status.UNAVAILABLE.withDescription(change.origin() + ": the deployment waits for the image " + image
                    + ", which neither its registry nor a node has; push it, or correct its name").asRuntimeException();
        }
    }

    /** The deployment of an earlier attempt, after the leader has made its writes. */
    private Optional<Deployment> submitted() {
        return client.deployments().find(request.stack(), deploymentId())
                .map(found -> client.deployments().await(found, state -> state.getChangesLeft() == 0));
    }

    static Stack read(OsmiaClient client, StackRequest request, Consumer<String> warnings) {
        return Stack.read(Stacks.checkedName(request.stack()), input(client, request), warnings);
    }

    private static StackInput input(OsmiaClient client, StackRequest request) {
        StackInput input = TreeFiles.input(request.tree(), Path.of(request.folder()).normalize(), request.files(),
                request.variables(), request.variablesInDotEnv(), _ -> {});
        return input.withCompose(input.compose() || new Stacks(client).isCompose(request.stack()));
    }

    private void select(List<StackChange> all) {
        Set<String> written = writtenServices(all);
        if (!request.retry() && written.isEmpty() && all.stream().noneMatch(ControllerPlan::changesASpec)) {
            return;
        }
        changedServices.addAll(written);
        for (StackChange change : all) {
            if (!change.kind().equals("service") || changedServices.add(change.name())) {
                changes.add(change);
            }
        }
        changedServices.retainAll(services.keySet());
    }

    /** What an interrupted attempt has written. Such a service may have rolled back since, and a job must not run twice. */
    private Set<String> writtenServices(List<StackChange> all) {
        Set<String> written = new HashSet<>();
        for (StackRevision revision : stored.revisions()) {
            if (revision.getDeployment().equals(deploymentId())) {
                revision.getChangesList().forEach(change -> written.add(change.getService()));
            }
        }
        // The history lacks the run of a job whose spec has stayed the same. A run with another spec was not this attempt's.
        List<String> differing = all.stream().filter(change -> change.request().hasUpdateService())
                .filter(ControllerPlan::changesASpec).map(StackChange::name).toList();
        stored.services().forEach((name, service) -> {
            if (!Schedule.isPeriodic(service.getSpec()) && !differing.contains(name)
                    && Times.of(service.getJobStatus().getLastExecution()).isAfter(request.began())) {
                written.add(name);
            }
        });
        return written;
    }

    /** False for another run of a job, a resumed update, and the removal of old versions of secrets. */
    private static boolean changesASpec(StackChange change) {
        return change.request().hasUpdateService() ? !differences(change).isEmpty()
                : change.request().hasRemoveService() || !change.action().equals("remove");
    }

    private static List<String> differences(StackChange change) {
        return NormalForm.differences(change.former(), change.request().getUpdateService().getSpec());
    }

    private String deploymentId() {
        return UUID.nameUUIDFromBytes((request.version() + " " + request.began()).getBytes(UTF_8)).toString();
    }

    @Override
    public List<String> refusals() {
        return List.copyOf(refusals);
    }

    @Override
    public List<String> warnings() {
        return Stream.concat(warnings.stream(), new DataChanges(changes).dropped().stream()).toList();
    }

    @Override
    public List<String> changes() {
        return changes.stream().map(ControllerPlan::line).toList();
    }

    private static String line(StackChange change) {
        if (!change.request().hasUpdateService()) {
            return change.toString();
        }
        return change + ": " + (changesASpec(change) ? String.join(", ", differences(change)) : "runs again");
    }

    @Override
    public List<String> mounts() {
        return List.copyOf(mounts);
    }

    @Override
    public List<String> dataChanges() {
        DataChanges data = new DataChanges(changes);
        List<String> underCompose = stored.services().isEmpty() ? data.underCompose(request.stack(), nodes) : List.of();
        return underCompose.isEmpty() ? data.inCluster(nodes.operator()) : underCompose;
    }

    @Override
    public Map<String, String> services() {
        return Collections.unmodifiableMap(services);
    }

    @Override
    public Set<String> changedServices() {
        return Collections.unmodifiableSet(changedServices);
    }

    @Override
    public boolean isAtomic() {
        return atomic;
    }

    @Override
    public void apply() {
        deploy(SubmitDeploymentRequest.getDefaultInstance());
    }

    @Override
    public Optional<Deployment> deploy(SubmitDeploymentRequest settings) {
        if (!refusals.isEmpty()) {
            return Optional.empty();
        }
        Optional<Deployment> earlier = submitted();
        if (earlier.isPresent()) {
            new Writer(client, deploymentId()).write(changes, _ -> {}); // the leader takes an id only once
            return earlier;
        }
        Set<String> watched = new TreeSet<>(changedServices);
        watched.retainAll(stored.services().keySet());
        SubmitDeploymentRequest whole = settings.toBuilder().setStack(request.stack()).setId(deploymentId())
                .setUnattended(request.unattended()).clearWrites().clearMounts().addAllWatched(watched).build();
        return new StackChanges(changes, mounts, () -> {}).deploy(client, whole, _ -> {});
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
