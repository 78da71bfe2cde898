package io.osmia.stack.internal.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.StackPlan;
import io.osmia.client.plugin.StackRequest;
import io.osmia.settings.Schedule;
import io.osmia.stack.DeployOptions;
import io.osmia.stack.Stack;
import io.osmia.stack.StackChange;
import io.osmia.stack.StackException;
import io.osmia.stack.StackInput;
import io.osmia.stack.Stacks;
import io.osmia.stack.internal.compose.ProjectFiles;
import io.osmia.stack.internal.compose.TreeFiles;
import io.osmia.stack.internal.deploy.StoredStack;
import io.osmia.stack.internal.deploy.Writer;
import io.osmia.stack.internal.spec.Namespace;
import io.osmia.stack.internal.spec.NormalForm;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.StackRevision;
import java.io.InputStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** The changes of one deployment that are still to be made. */
final class ControllerPlan implements StackPlan {

    private final ManagedChannel channel;
    private final OsmiaClient client;
    private final StackRequest request;
    private final List<String> refusals = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<StackChange> changes = new ArrayList<>();
    private final Map<String, String> services = new TreeMap<>();
    private final Set<String> changedServices = new TreeSet<>();

    ControllerPlan(ManagedChannel channel, StackRequest request) {
        this.channel = channel;
        RegistryOutages outages = new RegistryOutages();
        this.client = OsmiaClient.over(ClientInterceptors.intercept(channel, outages)).linearizable();
        this.request = request;
        try {
            Stack stack = Stack.read(Stacks.checkedName(request.stack()), input(), warnings::add);
            services.putAll(stack.positions());
            DeployOptions options =
                    new DeployOptions(request.prune(), DeployOptions.Resolve.CHANGED, _ -> Optional.empty());
            select(stack.changes(client, options, warnings::add).changes());
        } catch (StackException e) {
            refusals.addAll(e.problems());
        } catch (InvalidPathException e) {
            refusals.add("a file has an unusable name: " + e.getMessage());
        }
        if (refusals.isEmpty()) {
            outages.requireNone();
        }
    }

    private StackInput input() {
        TreeFiles tree = new TreeFiles(request.tree());
        Path folder = Path.of(request.folder()).normalize();
        List<Path> files = request.files().stream().map(folder::resolve).toList();
        Path dotEnv = files.isEmpty() ? folder.resolve(".env") : files.getFirst().resolveSibling(".env");
        List<Path> envFiles = tree.exists(dotEnv) ? List.of(dotEnv) : List.of();
        Map<String, String> variables = new HashMap<>(request.variables());
        variables.putIfAbsent("PWD", "."); // without it, ${PWD}/data would be /data of the node
        boolean compose = files.isEmpty() || new Stacks(client).isCompose(request.stack());
        StackInput input = new StackInput(files, envFiles, variables, InputStream.nullInputStream(), tree, compose);
        return files.isEmpty()
                ? new StackInput(ProjectFiles.in(folder, input), envFiles, variables, input.in(), tree, true)
                : input;
    }

    private void select(List<StackChange> all) {
        Set<String> written = writtenServices();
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
    private Set<String> writtenServices() {
        StoredStack stored = new StoredStack(client, new Namespace(request.stack()));
        Set<String> written = new HashSet<>();
        for (StackRevision revision : stored.revisions()) {
            if (revision.getDeployment().equals(deploymentId())) {
                revision.getChangesList().forEach(change -> written.add(change.getService()));
            }
        }
        // The history lacks the run of a job whose spec has stayed the same.
        stored.services().forEach((name, service) -> {
            if (!Schedule.isPeriodic(service.getSpec())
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
        return List.copyOf(warnings);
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
    public Map<String, String> services() {
        return Collections.unmodifiableMap(services);
    }

    @Override
    public Set<String> changedServices() {
        return Collections.unmodifiableSet(changedServices);
    }

    @Override
    public void apply() {
        new Writer(client, deploymentId()).write(changes, _ -> {});
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
