package io.osmia.stack.api;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.protobuf.util.Durations;
import io.grpc.Status;
import io.osmia.client.OsmiaClient;
import io.osmia.stack.StackChanges;
import io.osmia.stack.StackOperation;
import io.osmia.stack.StackRollback;
import io.osmia.stack.Stacks;
import io.osmia.stack.model.DeployOptions;
import io.osmia.stack.model.StackException;
import io.osmia.stack.model.StackInput;
import io.osmia.wire.DeploymentId;
import io.osmia.wire.osmia.DeployStackRequest;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.ObjectChange;
import io.osmia.wire.osmia.RollBackStackRequest;
import io.osmia.wire.osmia.StackResponse;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import java.nio.file.InvalidPathException;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Translates between the messages of {@code osmia.v1.Stacks} and a {@link StackOperation}. The client has the caller's rights.
 * {@code memory} gets each further amount of heap that a call needs, in bytes, and may end the call by an exception.
 */
public final class StackAnswers {

    public StackResponse plan(DeployStackRequest request, OsmiaClient client, LongConsumer memory) {
        return answer(request.getStack(), client, memory, operation -> {
            StackChanges changes = changes(operation, input(request, memory), request);
            return response(operation, changes).setPlan(operation.plan(changes)).build();
        });
    }

    public StackResponse deploy(DeployStackRequest request, OsmiaClient client, LongConsumer memory) {
        return answer(request.getStack(), client, memory, operation -> {
            StackInput input = input(request, memory);
            String checksum = checksum(request);
            return warnedOfOther(checksum, once(client, request.getStack(), request.getId(), () -> {
                StackChanges changes = changes(operation, input, request);
                return submit(operation, changes, settings(request).setChecksum(checksum)
                        .setAtomic(request.getAtomic() || (!request.getNoAtomic() && operation.isAtomic())));
            }));
        });
    }

    public StackResponse rollBack(RollBackStackRequest request, OsmiaClient client, LongConsumer memory) {
        return answer(request.getStack(), client, memory, operation -> {
            requireId(request.getId());
            return warnedOfOther(checksum(request), once(client, request.getStack(), request.getId(),
                    () -> submitRollback(request, client, operation)));
        });
    }

    private static StackResponse answer(String stack, OsmiaClient client, LongConsumer memory,
            Function<StackOperation, StackResponse> work) {
        memory.accept(StackOperation.LEAST_MEMORY);
        try {
            return work.apply(new StackOperation(client, Stacks.checkedName(stack)));
        } catch (StackException e) {
            throw Status.INVALID_ARGUMENT.withDescription(String.join("\n", e.problems())).asRuntimeException();
        } catch (InvalidPathException e) {
            throw Status.INVALID_ARGUMENT.withDescription("a file has an unusable name: " + e.getMessage())
                    .asRuntimeException();
        }
    }

    private static StackChanges changes(StackOperation operation, StackInput input, DeployStackRequest request) {
        StackChanges changes = operation.toFiles(input, request.getPrune(), resolve(request));
        return request.getAllowOtherData() ? changes : operation.keepingData(changes, "set allow_other_data");
    }

    /** Also checks id and timeout, which the leader sees only after the networks and secrets were created. */
    private static StackInput input(DeployStackRequest request, LongConsumer memory) {
        requireId(request.getId());
        if (!Durations.isValid(request.getTimeout()) || Durations.isNegative(request.getTimeout())) {
            throw new StackException("the timeout is negative or out of range");
        }
        if (request.getAtomic() && request.getNoAtomic()) {
            throw new StackException("set either atomic or no_atomic");
        }
        return new RequestFiles(request, memory).input();
    }

    private static void requireId(String id) {
        DeploymentId.problem(id).ifPresent(problem -> {
            throw new StackException(problem);
        });
    }

    private static DeployOptions.Resolve resolve(DeployStackRequest request) {
        if (request.getResolveImages() == DeployStackRequest.ResolveImages.UNRECOGNIZED) {
            throw new StackException("resolve_images has the unknown value " + request.getResolveImagesValue());
        }
        return DeployOptions.Resolve.valueOf(request.getResolveImages().name());
    }

    private static SubmitDeploymentRequest.Builder settings(DeployStackRequest request) {
        SubmitDeploymentRequest.Builder settings = SubmitDeploymentRequest.newBuilder().setId(request.getId())
                .setSource(request.getSource().isEmpty() ? "api" : request.getSource())
                .setUnattended(request.getUnattended())
                .setAllowOtherData(request.getAllowOtherData());
        return request.hasTimeout() ? settings.setTimeout(request.getTimeout()) : settings;
    }

    /** It has only 16 bits, so that viewers cannot confirm a guessed password with it. */
    private static String checksum(DeployStackRequest request) {
        if (request.getId().isEmpty()) {
            return "";
        }
        Hasher sum = Hashing.sha256().newHasher().putUnencodedChars(request.getStackFilesList().toString())
                .putBoolean(request.getPrune()).putBoolean(request.getCompose())
                .putUnencodedChars(new TreeSet<>(request.getExecutableFilesList()).toString())
                .putUnencodedChars(new TreeMap<>(request.getVariablesMap()).toString());
        new TreeMap<>(request.getFilesMap())
                .forEach((name, content) -> sum.putUnencodedChars(name).putBytes(content.asReadOnlyByteBuffer()));
        return sum.hash().toString().substring(0, 4);
    }

    private static String checksum(RollBackStackRequest request) {
        return "revision " + request.getRevision();
    }

    private static StackResponse warnedOfOther(String checksum, StackResponse response) {
        Deployment stored = response.getDeployment();
        return stored.getChecksum().isEmpty() || stored.getChecksum().equals(checksum) ? response
                : response.toBuilder().addWarnings("nothing was deployed: the id " + stored.getId()
                        + " belongs to an earlier deployment with other content, which this answer describes; give a new id")
                        .build();
    }

    /** The second lookup finds an earlier attempt that was stored meanwhile, and so has left nothing to change. */
    private static StackResponse once(OsmiaClient client, String stack, String id, Supplier<StackResponse> work) {
        StackResponse response = stored(client, stack, id).orElseGet(work);
        return response.hasDeployment() ? response : stored(client, stack, id).orElse(response);
    }

    private static Optional<StackResponse> stored(OsmiaClient client, String stack, String id) {
        return id.isEmpty() ? Optional.empty() : client.deployments().find(stack, id).map(StackAnswers::repeated);
    }

    private static StackResponse repeated(Deployment deployment) {
        StackResponse.Builder response = StackResponse.newBuilder().setDeployment(deployment)
                .addAllWarnings(deployment.getWarningsList()).addAllMounts(deployment.getMountsList());
        deployment.getChangesList().forEach(change -> response.addChangesBuilder().setKind("service")
                .setName(change.getName()).setAction(ObjectChange.Action.valueOf(change.getAction().name())));
        return response.build();
    }

    private static StackResponse submitRollback(RollBackStackRequest request, OsmiaClient client,
            StackOperation operation) {
        if (new Stacks(client.linearizable()).services(request.getStack()).isEmpty()) {
            throw Status.NOT_FOUND.withDescription("stack " + request.getStack() + " not found").asRuntimeException();
        }
        StackRollback history = new StackRollback(client, request.getStack());
        long revision = request.hasRevision() ? request.getRevision() : history.previous();
        return submit(operation, operation.toRevision(history, revision), SubmitDeploymentRequest.newBuilder()
                .setId(request.getId()).setChecksum(checksum(request)).setSource("rollback to revision " + revision)
                .setAllowOtherData(true));
    }

    private static StackResponse submit(StackOperation operation, StackChanges changes,
            SubmitDeploymentRequest.Builder settings) {
        Optional<Deployment> deployment = operation.deployOnLeader(changes, settings);
        StackResponse.Builder response = response(operation, changes);
        deployment.ifPresent(response::setDeployment);
        return response.build();
    }

    private static StackResponse.Builder response(StackOperation operation, StackChanges changes) {
        StackResponse.Builder response =
                StackResponse.newBuilder().addAllWarnings(operation.warnings()).addAllMounts(changes.mounts());
        changes.changes().forEach(change -> response.addChangesBuilder().setKind(change.kind()).setName(change.name())
                .setAction(ObjectChange.Action.valueOf(change.action().toUpperCase(Locale.ROOT))));
        return response;
    }
}
