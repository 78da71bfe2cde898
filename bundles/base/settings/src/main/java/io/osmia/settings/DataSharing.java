package io.osmia.settings;

import io.osmia.model.Ownership;
import io.osmia.wire.swarmkit.ConfigSpec;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;

/**
 * The local data that the stack file of a service declares as shared with other stacks: external volumes, and paths outside a Compose
 * project (rule 4.9.8). No label holds this: it follows from the spec.
 */
public record DataSharing(ServiceSpec service, ProjectFolders folders, List<String> names) {

    /** @param configs at least those of the service's stack */
    public static DataSharing of(ServiceSpec service, List<Mount> mounts, List<ConfigSpec> configs) {
        ProjectFolders folders = ProjectFolders.of(stack(service), configs);
        return new DataSharing(service, folders,
                NamedVolumes.names(mounts.stream().filter(mount -> isShared(service, mount, folders))));
    }

    private static boolean isShared(ServiceSpec service, Mount mount, ProjectFolders folders) {
        if (mount.getType() == Mount.Type.BIND) {
            return ServiceSettings.COMPOSE.isSet(service)
                    && !folders.contains(NamedVolumes.normalized(mount.getSource()));
        }
        // A deployment gives options to each volume, and the stack's label to those that are not external.
        return !stack(service).isEmpty() && mount.hasVolumeOptions()
                && !mount.getVolumeOptions().containsLabels(Ownership.STACK_LABEL);
    }

    /** Whether this service may start while the other writes the data. One declaration is enough, so the order of two stacks does not matter. */
    public boolean allows(DataSharing other, String name) {
        if (stack(service).equals(stack(other.service))) {
            String former = ServiceSettings.FORMER_WRITERS.find(service).orElse("");
            return !List.of(former.split(",")).contains(other.service.getAnnotations().getName());
        }
        return names.contains(name) || other.names.contains(name);
    }

    private static String stack(ServiceSpec spec) {
        return Ownership.stack(spec.getAnnotations());
    }
}
