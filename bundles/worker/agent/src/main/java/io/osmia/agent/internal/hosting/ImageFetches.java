package io.osmia.agent.internal.hosting;

import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.api.executor.ExecutorException;
import io.osmia.model.ImageReference;
import io.osmia.roles.ManagerLink;
import io.osmia.wire.osmia.FetchImageRequest;
import io.osmia.wire.osmia.ImageCopyBegun;
import io.osmia.wire.osmia.ImagesGrpc;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Asks the leader for the image of a task, in case it was pushed while this node was down or had not joined. Tasks with one image
 * share the call. Thread-safe.
 */
public final class ImageFetches implements ManagerLink {

    private static final Duration LONGEST_COPY = Duration.ofHours(1);

    private final Map<String, CompletableFuture<Status>> calls = new ConcurrentHashMap<>();
    /** The images whose copy has begun and has no result yet. Without a leader, only their tasks wait. */
    private final Set<String> unfinished = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Link link;

    /** @param calls is cancelled when the session ends */
    private record Link(Channel manager, Context.CancellableContext calls) {}

    @Override
    public void up(Channel manager) {
        link = new Link(manager, Context.ROOT.withCancellation());
    }

    @Override
    public void down(Channel manager) {
        if (link instanceof Link ended) {
            link = null;
            ended.calls().close();
        }
    }

    /** Returns when the executor may use or pull the image. A digest names the version itself. */
    public void await(Task task) throws ExecutorException, InterruptedException {
        String image = task.getSpec().getContainer().getImage();
        if (ImageReference.parse(image).filter(ImageFetches::canBePushed).isEmpty()) {
            return;
        }
        Status result = link instanceof Link current ? result(current, task, image) : Status.UNAVAILABLE;
        if (result.getCode() == Status.Code.FAILED_PRECONDITION) {
            unfinished.remove(image);
            throw ExecutorException.permanent(String.valueOf(result.getDescription()));
        }
        if (result.isOk() || result.getCode() == Status.Code.UNIMPLEMENTED) {
            unfinished.remove(image);
        } else if (unfinished.contains(image)) {
            throw ExecutorException.temporary("the copy of image " + image + " was interrupted, and is repeated");
        }
    }

    private static boolean canBePushed(ImageReference image) {
        return image.digest().isEmpty() && !image.isHostProcess();
    }

    private Status result(Link current, Task task, String image) throws InterruptedException {
        CompletableFuture<Status> own = new CompletableFuture<>();
        CompletableFuture<Status> running = calls.putIfAbsent(image, own);
        if (running == null) {
            current.calls().run(() -> begin(current.manager(), task, image, status -> {
                calls.remove(image);
                own.complete(status);
            }));
        }
        try {
            Status status = (running == null ? own : running).get();
            // The task that began the call may have been removed.
            return running != null && status.getCode() == Status.Code.NOT_FOUND ? result(current, task, image) : status;
        } catch (ExecutionException e) {
            throw new IllegalStateException("the result of a call is a status", e);
        }
    }

    private void begin(Channel channel, Task task, String image, Consumer<Status> end) {
        ImagesGrpc.newStub(channel).withDeadlineAfter(LONGEST_COPY)
                .fetchImage(FetchImageRequest.newBuilder().setTaskId(task.getId()).build(), new StreamObserver<>() {
                    @Override
                    public void onNext(ImageCopyBegun begun) {
                        unfinished.add(image);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        end.accept(Status.fromThrowable(failure));
                    }

                    @Override
                    public void onCompleted() {
                        end.accept(Status.OK);
                    }
                });
    }
}
