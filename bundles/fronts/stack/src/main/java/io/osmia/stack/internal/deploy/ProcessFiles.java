package io.osmia.stack.internal.deploy;

import io.osmia.client.OsmiaClient;
import io.osmia.model.ExecutorClaims;
import io.osmia.model.ImageReference;
import io.osmia.model.SecretVariables;
import io.osmia.stack.internal.spec.StackSpecs.Declared;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;

/** Warns of secrets and configs that no node can give to a process as files. Only the node rejects such a task, so no plan shows it. */
final class ProcessFiles {

    private static final String MODE = "osmia.process.mode";
    private static final String ADVICE =
            "no node can give a process of osmia/host these files, so its tasks would be rejected; "
                    + "%s, or run a node as root with 'mode = isolated' in conf/io.osmia.executor.process.cfg";

    private ProcessFiles() {}

    static void check(List<Declared<ServiceSpec>> services, OsmiaClient client, Findings findings) {
        List<Declared<ServiceSpec>> withFiles = services.stream()
                .filter(service -> isProcessWithFiles(service.spec().getTask().getContainer())).toList();
        if (withFiles.isEmpty() || !allNodesArePlain(client)) {
            return;
        }
        for (Declared<ServiceSpec> service : withFiles) {
            if (hasSecretFiles(service.spec().getTask().getContainer())) {
                findings.warn(service.source().get("secrets"),
                        ADVICE.formatted("write 'VARIABLE: {secret: NAME}' under 'environment' instead"));
            } else {
                findings.warn(service.source().get("configs"), ADVICE.formatted("use 'environment' instead"));
            }
        }
    }

    private static boolean isProcessWithFiles(ContainerSpec container) {
        return (container.getConfigsCount() > 0 || hasSecretFiles(container))
                && ImageReference.parse(container.getImage()).orElseThrow().repository()
                        .equals(ExecutorClaims.HOST_IMAGE);
    }

    /** The secret of a variable needs no file. */
    private static boolean hasSecretFiles(ContainerSpec container) {
        return container.getSecretsCount() > SecretVariables.names(container.getEnvList()).size();
    }

    /** False if no node runs processes: the plan says that. */
    private static boolean allNodesArePlain(OsmiaClient client) {
        List<String> modes = client.nodes().list().stream()
                .map(node -> node.getDescription().getEngine().getLabelsOrDefault(MODE, "")).toList();
        return modes.contains("plain") && !modes.contains("isolated");
    }
}
