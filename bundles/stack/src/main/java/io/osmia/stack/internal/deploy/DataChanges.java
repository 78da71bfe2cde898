package io.osmia.stack.internal.deploy;

import io.osmia.client.OsmiaClient;
import io.osmia.client.engine.MissingVolumes;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.VolumePolicy;
import io.osmia.stack.model.StackChange;
import io.osmia.wire.osmia.OtherDataFinding;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.List;

/** Reports the changes that would give a service other data than it has now, with their lines in the files. */
public record DataChanges(List<StackChange> changes) {

    /** Asks the leader (rule 4.9.21), and looks for the external volumes. */
    public List<String> inCluster(OsmiaClient client) {
        List<StackChange> services = changes.stream().filter(change -> change.kind().equals("service")).toList();
        boolean onlyCreates = services.stream().allMatch(change -> change.request().hasCreateService());
        List<OtherDataFinding> findings = onlyCreates ? List.of()
                : client.deployments().findOtherData(services.stream().map(StackChange::write).toList());
        MissingVolumes missing = new MissingVolumes(client);
        List<String> lines = new ArrayList<>();
        for (StackChange change : services) {
            if (policy(change.spec()) != VolumePolicy.DISPOSABLE) {
                missing.of(change.former(), change.spec()).forEach(line -> lines.add(change.origin() + ": " + line));
            }
            findings.stream().filter(finding -> finding.getService().equals(change.name()))
                    .forEach(finding -> lines.add(change.origin() + ": " + finding.getText()));
        }
        return lines;
    }

    /** Warnings for the mounts that are dropped without a substitute. */
    public List<String> dropped() {
        List<String> lines = new ArrayList<>();
        for (StackChange change : changes) {
            if (!change.request().hasUpdateService() || policy(change.spec()) == VolumePolicy.DISPOSABLE) {
                continue;
            }
            for (Mount former : policy(change.former()).dataMounts(change.former())) {
                if (change.spec().getTask().getContainer().getMountsList().stream()
                        .noneMatch(mount -> same(mount.getSource(), former.getSource())
                                || same(mount.getTarget(), former.getTarget()))) {
                    lines.add(change.origin() + ": service " + change.name() + " no longer mounts " + former.getTarget()
                            + "; the files stay in the " + (former.getType() == Mount.Type.BIND ? "folder " : "volume ")
                            + former.getSource() + ", on the nodes that ran it");
                }
            }
        }
        return lines;
    }

    /** For a stack without services. Only a move finds the bind mounts and anonymous volumes of Compose's containers. */
    public List<String> underCompose(String stack, NodeContents nodes) {
        if (changes.stream().allMatch(change -> volumes(change).isEmpty())
                || !(nodes.nodeOfProject(stack).orElse(null) instanceof String node)) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        for (StackChange change : changes) {
            for (Mount mount : volumes(change)) {
                String volume = NamedVolumes.ofFirstSlot(mount.getSource());
                if (!volume.contains("{{") && !nodes.hasVolume(volume)) {
                    lines.add(change.origin() + ": service " + change.name() + " would start with an empty "
                            + mount.getTarget() + ", but " + node + " has the Compose project " + stack
                            + "; to keep its data, first run 'osmia stack up' in its folder there");
                }
            }
        }
        return lines;
    }

    private static boolean same(String one, String other) {
        return NamedVolumes.normalized(one).equals(NamedVolumes.normalized(other));
    }

    private static List<Mount> volumes(StackChange change) {
        return policy(change.spec()).dataMounts(change.spec()).stream()
                .filter(mount -> NamedVolumes.outlivesTask(mount, false)).toList();
    }

    private static VolumePolicy policy(ServiceSpec spec) {
        return VolumePolicy.of(spec, List::of);
    }
}
