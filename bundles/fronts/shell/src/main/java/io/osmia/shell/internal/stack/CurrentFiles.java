package io.osmia.shell.internal.stack;

import io.osmia.settings.ServiceSettings;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.stack.ServiceChoice;
import io.osmia.stack.Stack;
import io.osmia.stack.StackChanges;
import io.osmia.stack.Stacks;
import io.osmia.stack.model.DeployOptions;
import io.osmia.stack.model.StackChange;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Gives restarted services the present content of their mounted files, and changes nothing else, as a restart under Compose does. */
final class CurrentFiles {

    private CurrentFiles() {}

    /** Uploads the project's changed files, and returns the change that gives them to one of the services. */
    static UnaryOperator<ServiceSpec> upload(StackRun steps, ProjectOptions project, Collection<Service> services) {
        NodeConnection session = steps.session();
        List<String> withFiles = services.stream().filter(CurrentFiles::hasFiles).map(StackPart::name).toList();
        if (withFiles.isEmpty() || !project.hasFilesOfStack(session)) {
            return spec -> spec;
        }
        List<String> keys = project.read(session, steps.name(), true, ServiceChoice.ALL, _ -> {}).keys().stream()
                .filter(key -> withFiles.contains(Stacks.serviceName(steps.name(), key))).toList();
        if (keys.isEmpty()) {
            return spec -> spec;
        }
        Stack stack = project.read(session, steps.name(), true, new ServiceChoice(keys, false, true), _ -> {});
        List<StackChange> changes = steps.prepare(() -> stack.changes(session.client(),
                new DeployOptions(false, DeployOptions.Resolve.NEVER, _ -> Optional.empty()), _ -> {})).changes();
        steps.apply(new StackChanges(changes.stream()
                .filter(change -> change.action().equals("create") && !change.kind().equals("service")).toList()),
                "run the command again");
        return spec -> changes.stream()
                .filter(change -> change.request().hasUpdateService()
                        && change.name().equals(spec.getAnnotations().getName()))
                .findFirst()
                .map(change -> withFiles(spec, change.withStoredIds(session.client()).spec().getTask().getContainer()))
                .orElse(spec);
    }

    private static boolean hasFiles(Service service) {
        ContainerSpec container = service.getSpec().getTask().getContainer();
        return ServiceSettings.COMPOSE.isSet(service.getSpec())
                && container.getSecretsCount() + container.getConfigsCount() > 0;
    }

    private static ServiceSpec withFiles(ServiceSpec spec, ContainerSpec wanted) {
        ContainerSpec present = spec.getTask().getContainer();
        ServiceSpec.Builder result = spec.toBuilder();
        ContainerSpec.Builder container = result.getTaskBuilder().getContainerBuilder().clearSecrets().clearConfigs();
        // An uploaded folder is a tmpfs with a secret for each file, and its files come and go.
        Predicate<String> inFolder = target -> present.getMountsList().stream().anyMatch(mount -> mount.getReadonly()
                && wanted.getMountsList().contains(mount) && target.startsWith(mount.getTarget() + "/"));
        container.addAllSecrets(
                merged(present.getSecretsList(), wanted.getSecretsList(), one -> one.getFile().getName(), inFolder));
        container.addAllConfigs(
                merged(present.getConfigsList(), wanted.getConfigsList(), one -> one.getFile().getName(), _ -> false));
        return result.build();
    }

    /** Replaces the mounted files with the wanted ones, in the wanted order, so that the next deployment finds nothing to change. */
    private static <T> List<T> merged(List<T> present, List<T> wanted, Function<T, String> target,
            Predicate<String> inFolder) {
        Predicate<String> mounted = inFolder.or(present.stream().map(target).toList()::contains);
        Predicate<String> replaced = inFolder.or(wanted.stream().map(target).toList()::contains);
        return Stream.concat(wanted.stream().filter(file -> mounted.test(target.apply(file))),
                present.stream().filter(file -> !replaced.test(target.apply(file)))).toList();
    }
}
