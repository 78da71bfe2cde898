package io.osmia.dispatcher.internal;

import io.osmia.model.ExecutorClaims;
import io.osmia.model.ImageReference;
import io.osmia.model.RegistryAuth;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Adds the cluster's credentials for a registry to a task on its way to the node (rule 6.9.12). They are in the usual field, so
 * Docker Engines use them too.
 */
final class PullCredentials {

    private PullCredentials() {}

    static Task addedTo(Task task, View view) {
        if (!mayPull(task)) {
            return task;
        }
        Optional<Secret> login = ImageReference.parse(task.getSpec().getContainer().getImage())
                .filter(ImageReference::hasRegistry)
                .flatMap(image -> view.find(Table.SECRETS, By.name(RegistryAuth.secretName(image.domain()))).stream()
                        .findFirst()
                        .filter(secret -> !hasOwnExecutor(view.get(Table.NODES, task.getNodeId()), image)));
        if (login.isEmpty()) {
            return task;
        }
        Task.Builder sent = task.toBuilder();
        sent.getSpecBuilder().getContainerBuilder().getPullOptionsBuilder()
                .setRegistryAuthBytes(login.get().getSpec().getData());
        return sent.build();
    }

    private static boolean mayPull(Task task) {
        return task.getSpec().hasContainer()
                && task.getStatus().getStateValue() < TaskState.RUNNING_VALUE
                && task.getDesiredStateValue() < TaskState.SHUTDOWN_VALUE
                && RegistryAuth.isAbsent(task.getSpec().getContainer().getPullOptions().getRegistryAuth());
    }

    /** Whether an executor of the node claims the image. Such an executor may reject a task with pull options. */
    private static boolean hasOwnExecutor(@Nullable Node node, ImageReference image) {
        return node != null && ExecutorClaims.isClaimed(node.getDescription().getEngine(), image);
    }
}
