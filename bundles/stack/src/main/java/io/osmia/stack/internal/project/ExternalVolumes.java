package io.osmia.stack.internal.project;

import io.osmia.client.engine.EngineReply;
import io.osmia.stack.internal.mounts.ProjectMounts;
import io.osmia.stack.internal.yaml.Value;
import java.util.List;

/** Refuses a missing external volume, which an engine would create empty. */
record ExternalVolumes(Project project, Value definitions) {

    /** Checks the service's new external volumes. If only one node has such a volume, the service starts there. */
    Value checked(Value service) {
        Value result = service;
        for (Value mount : service.get("volumes").list()) {
            Value definition = definitions.get(mount.get("source").text(""));
            if (mount.get("type").text("volume").equals("volume") && definition.get("external").isTrue()
                    && isNew(service, project.namespace().nameOf(definition))) {
                List<String> holders = holders(definition);
                if (holders.size() == 1) {
                    result = result.byDefault(ProjectMounts.FIRST_NODE, holders.getFirst());
                }
            }
        }
        return result;
    }

    private boolean isNew(Value service, String name) {
        return !name.contains("{{") && project.deployed(service).getTask().getContainer().getMountsList().stream()
                .noneMatch(mount -> mount.getSource().equals(name));
    }

    private List<String> holders(Value definition) {
        String name = project.namespace().nameOf(definition);
        List<EngineReply> replies = project.nodes().engines().apply("/volumes");
        List<String> holders = project.nodes().nodesWithVolume(name::equals);
        if (replies.isEmpty()) {
            project.findings().warn(definition,
                    "cannot check whether a node has the external volume " + name + "; if it is missing, it is"
                            + " created empty");
        } else if (holders.isEmpty()) {
            List<String> silent = replies.stream().filter(reply -> !reply.isOk()).map(EngineReply::nodeName).toList();
            throw definition.problem("no node has the external volume " + name
                    + (silent.isEmpty() ? "" : ", but " + String.join(", ", silent) + " did not answer")
                    + "; join the machine that has it, or run 'docker volume create " + name + "' on a node");
        }
        return holders;
    }
}
