package io.osmia.client;

import io.osmia.wire.osmia.DeployStackRequest;
import io.osmia.wire.osmia.RollBackStackRequest;
import io.osmia.wire.osmia.StackResponse;
import io.osmia.wire.osmia.StacksGrpc;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * Plans and deploys stacks from Compose files, which a manager reads with this client's rights. Mistakes in the files, and changes
 * that would be refused, have the status {@code INVALID_ARGUMENT}. Thread-safe.
 */
public final class StackCatalog {

    /** The manager may have to ask registries, and to copy images between nodes. */
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(5);

    private final OsmiaClient client;

    StackCatalog(OsmiaClient client) {
        this.client = client;
    }

    /**
     * {@return a request with the files of a folder} Anything named {@code .git} is left out.
     *
     * @param parts the files and subfolders to read, relative to the folder; none for all
     * @throws IOException also for a symbolic link below the folder, and for more than 1,000 files or 4 MB
     */
    public static DeployStackRequest.Builder request(String stack, Path folder, String... parts) throws IOException {
        return FolderUpload.read(folder, parts.length == 0 ? List.of("") : List.of(parts)).setStack(stack);
    }

    /** {@return what {@link #deploy} would do} Writes nothing. */
    public StackResponse plan(DeployStackRequest request) {
        return client.retry(() -> stub().planStack(request));
    }

    /**
     * Returns when the specs are stored. The response has a deployment for {@link DeploymentCatalog#await}, unless no service had to
     * change.
     */
    public StackResponse deploy(DeployStackRequest request) {
        DeployStackRequest once = request.toBuilder().setId(orNew(request.getId())).build();
        return client.retry(() -> stub().deployStack(once));
    }

    /** Deploys the last earlier revision that ran, and returns as {@link #deploy} does. */
    public StackResponse rollBack(String stack) {
        return rollBack(RollBackStackRequest.newBuilder().setStack(stack).build());
    }

    /** Deploys an earlier revision, and returns as {@link #deploy} does. */
    public StackResponse rollBack(RollBackStackRequest request) {
        RollBackStackRequest once = request.toBuilder().setId(orNew(request.getId())).build();
        return client.retry(() -> stub().rollBackStack(once));
    }

    /** With an id, a repeated call takes effect once. */
    private static String orNew(String id) {
        return id.isEmpty() ? UUID.randomUUID().toString() : id;
    }

    private StacksGrpc.StacksBlockingStub stub() {
        return StacksGrpc.newBlockingStub(client.channel()).withDeadlineAfter(CALL_TIMEOUT);
    }
}
