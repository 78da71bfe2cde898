package io.osmia.model;

import com.google.protobuf.InvalidProtocolBufferException;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Driver;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.TaskSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The parts of a task's spec that may have passwords (rule 1.7.8). */
public final class TaskCredentials {

    public static final String HIDDEN = "(hidden)";

    private TaskCredentials() {}

    /** Without the credentials for a registry, and without the environment of a container of {@code docker run}. */
    public static TaskSpec removed(TaskSpec spec) {
        return ContainerTasks.is(spec) ? ContainerTasks.withoutBody(spec)
                : changed(spec, TaskCredentials::withoutLogin);
    }

    /** As {@link #removed}, and with only the names of variables and of the options of drivers, and the first word of each command. */
    public static TaskSpec forViewers(TaskSpec spec) {
        return changed(withoutArguments(removed(spec)), container -> container.getEnvCount() == 0 ? container
                : container.toBuilder().clearEnv().addAllEnv(variableNames(container)).build());
    }

    private static TaskSpec withoutArguments(TaskSpec spec) {
        TaskSpec shown = spec.getLogDriver().getOptionsCount() == 0 ? spec
                : spec.toBuilder().setLogDriver(withoutValues(spec.getLogDriver())).build();
        return changed(shown, container -> {
            ContainerSpec.Builder hidden =
                    container.toBuilder().clearCommand().addAllCommand(program(container.getCommandList()))
                            .clearArgs().addAllArgs(program(container.getArgsList()));
            if (container.hasHealthcheck()) {
                hidden.getHealthcheckBuilder().clearTest()
                        .addAllTest(program(container.getHealthcheck().getTestList()));
            }
            hidden.getMountsBuilderList().stream().filter(mount -> mount.getVolumeOptions().hasDriverConfig())
                    .map(Mount.Builder::getVolumeOptionsBuilder)
                    .forEach(volume -> volume.setDriverConfig(withoutValues(volume.getDriverConfig())));
            return hidden.build();
        });
    }

    /** The first word of a command line, and a mark in place of further ones. */
    public static List<String> program(List<String> words) {
        String[] parts = String.join(" ", words).split("\\s", 2);
        return parts.length == 1 ? words : List.of(parts[0], HIDDEN);
    }

    private static Driver withoutValues(Driver driver) {
        Driver.Builder hidden = driver.toBuilder();
        driver.getOptionsMap().keySet().forEach(name -> hidden.putOptions(name, HIDDEN));
        return hidden.build();
    }

    /** Of the workload, a proxy gets only the image, the labels and the host name. */
    public static TaskSpec forProxies(TaskSpec spec) {
        return changed(removed(spec).toBuilder().clearLogDriver().build(),
                container -> ContainerSpec.newBuilder().setImage(container.getImage())
                        .putAllLabels(container.getLabelsMap()).setHostname(container.getHostname()).build());
    }

    /**
     * The spec that a viewer means with its change of {@link #forViewers}. A hidden part that it gives a value always differs from the
     * stored one, so that no plan tells whether a guess is right.
     */
    public static TaskSpec restored(TaskSpec changed, TaskSpec stored) {
        if (removed(changed).equals(forViewers(stored))) {
            return stored;
        }
        Map<String, String> entries = new HashMap<>();
        SpecReferences.container(stored).getEnvList().forEach(entry -> entries.put(name(entry), entry));
        TaskSpec shown = withoutArguments(stored);
        TaskSpec.Builder meant = withoutArguments(removed(changed)).toBuilder();
        if (changed.hasLogDriver() && changed.getLogDriver().equals(shown.getLogDriver())) {
            meant.setLogDriver(stored.getLogDriver());
        }
        return changed(meant.build(), container -> withUnchanged(container, changed, stored).clearEnv()
                .addAllEnv(container.getEnvList().stream()
                        .map(entry -> entry.contains("=") ? other(entry, entries) : entries.getOrDefault(entry, entry))
                        .toList())
                .build());
    }

    /** Takes the fields that the viewer has left as it got them from the stored spec. */
    private static ContainerSpec.Builder withUnchanged(ContainerSpec meant, TaskSpec changed, TaskSpec stored) {
        ContainerSpec.Builder result = meant.toBuilder();
        SpecReferences.container(withoutArguments(removed(stored))).getAllFields().forEach((field, shown) -> {
            if (shown.equals(SpecReferences.container(changed).getField(field))) {
                result.setField(field, SpecReferences.container(removed(stored)).getField(field));
            }
        });
        return result;
    }

    private static String other(String entry, Map<String, String> stored) {
        return entry.equals(stored.get(name(entry))) ? entry + " " : entry;
    }

    private static List<String> variableNames(ContainerSpec container) {
        return container.getEnvList().stream().map(TaskCredentials::name).toList();
    }

    private static String name(String variable) {
        return variable.split("=", 2)[0];
    }

    /** Changes the container, which a generic task may have as its payload. */
    private static TaskSpec changed(TaskSpec spec, UnaryOperator<ContainerSpec> change) {
        if (spec.hasContainer()) {
            ContainerSpec container = change.apply(spec.getContainer());
            return container.equals(spec.getContainer()) ? spec : spec.toBuilder().setContainer(container).build();
        }
        if (!spec.getGeneric().getPayload().getTypeUrl().endsWith(ContainerSpec.getDescriptor().getFullName())) {
            return spec;
        }
        try {
            ContainerSpec payload = ContainerSpec.parseFrom(spec.getGeneric().getPayload().getValue());
            ContainerSpec container = change.apply(payload);
            if (container.equals(payload)) {
                return spec;
            }
            TaskSpec.Builder shown = spec.toBuilder();
            shown.getGenericBuilder().getPayloadBuilder().setValue(container.toByteString());
            return shown.build();
        } catch (InvalidProtocolBufferException notAContainerSpec) {
            return spec;
        }
    }

    private static ContainerSpec withoutLogin(ContainerSpec container) {
        return container.hasPullOptions()
                ? container.toBuilder().setPullOptions(ContainerSpec.PullOptions.getDefaultInstance()).build()
                : container;
    }
}
