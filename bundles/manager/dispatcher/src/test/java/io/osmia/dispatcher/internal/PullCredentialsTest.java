package io.osmia.dispatcher.internal;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.ByteString;
import io.osmia.model.ExecutorClaims;
import io.osmia.model.RegistryAuth;
import io.osmia.secrets.SecretValues;
import io.osmia.store.machine.LocalStore;
import io.osmia.wire.swarmkit.Assignment;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule 6.9.12. */
class PullCredentialsTest {

    private final LocalStore store = new LocalStore(() -> Instant.EPOCH);

    private static Secret login(String registry, String auth) {
        Secret.Builder secret = Objects.secret(RegistryAuth.secretName(registry)).toBuilder();
        secret.getSpecBuilder().setData(ByteString.copyFromUtf8(auth));
        return secret.build();
    }

    @ParameterizedTest
    @CsvSource({
        "acme/app,                     '',   ASSIGNED,  hub",
        "Registry.example:5000/app:1,  '',   PREPARING, own-registry",
        "acme/app,                     e30=, ASSIGNED,  hub",
        "acme/app,                     mine, ASSIGNED,  mine",
        "registry.example/app,         '',   ASSIGNED,  ''",
        "acme/app,                     '',   RUNNING,   ''",
        "osmia/host,                   '',   ASSIGNED,  ''",
        "acme/wasm,                    '',   ASSIGNED,  ''"})
    void aTaskGetsTheCredentialsOfItsRegistryWhileItMayPull(String image, String own, TaskState state, String sent) {
        Node.Builder node = Node.newBuilder().setId("me");
        node.getDescriptionBuilder().getEngineBuilder()
                .putAllLabels(
                        new ExecutorClaims("wasm", true, Set.of("docker.io/acme/wasm"), Set.of(), false).labels());
        Task.Builder task = Objects.task("t1", "me", state).toBuilder();
        task.getSpecBuilder().getContainerBuilder().setImage(image).getPullOptionsBuilder().setRegistryAuth(own);
        Objects.create(
                store, node.build(), task.build(), login("docker.io", "hub"),
                login("registry.example:5000", "own-registry"));

        AssignmentSet set = new AssignmentSet("me", SecretValues.NONE, () -> {});
        set.begin(store.view());
        assertThat(set.complete().getChangesList()).singleElement().satisfies(change -> {
            Assignment only = change.getAssignment();
            assertThat(only.getTask().getSpec().getContainer().getPullOptions().getRegistryAuth()).isEqualTo(sent);
        });
    }
}
