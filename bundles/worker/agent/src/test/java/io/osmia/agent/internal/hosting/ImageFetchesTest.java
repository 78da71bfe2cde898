package io.osmia.agent.internal.hosting;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.osmia.api.executor.ExecutorException;
import io.osmia.wire.osmia.FetchImageRequest;
import io.osmia.wire.osmia.ImageCopyBegun;
import io.osmia.wire.osmia.ImagesGrpc;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ImageFetchesTest {

    private final ImageFetches fetches = new ImageFetches();
    private volatile boolean copies;
    private volatile Status result = Status.OK;
    private Server leader;
    private ManagedChannel channel;

    @BeforeEach
    void connect() throws IOException {
        String name = InProcessServerBuilder.generateName();
        leader = InProcessServerBuilder.forName(name).addService(new ImagesGrpc.ImagesImplBase() {
            @Override
            public void fetchImage(FetchImageRequest request, StreamObserver<ImageCopyBegun> answer) {
                if (copies) {
                    answer.onNext(ImageCopyBegun.getDefaultInstance());
                }
                if (result.isOk()) {
                    answer.onCompleted();
                } else {
                    answer.onError(result.asException());
                }
            }
        }).build().start();
        channel = InProcessChannelBuilder.forName(name).build();
        fetches.up(channel);
    }

    @AfterEach
    void close() {
        channel.shutdownNow();
        leader.shutdownNow();
    }

    private void prepare(String image) throws ExecutorException, InterruptedException {
        Task.Builder task = Task.newBuilder().setId("t1");
        task.getSpecBuilder().getContainerBuilder().setImage(image);
        fetches.await(task.build());
    }

    @Test
    void withoutALeaderOnlyTheTasksOfAnInterruptedCopyWait() {
        copies = true;
        result = Status.UNAVAILABLE;
        assertThatExceptionOfType(ExecutorException.class).isThrownBy(() -> prepare("shop:2"))
                .matches(ExecutorException::temporary);

        fetches.down(channel);
        assertThatExceptionOfType(ExecutorException.class).isThrownBy(() -> prepare("shop:2"))
                .matches(ExecutorException::temporary);
        assertThatCode(() -> prepare("nginx")).doesNotThrowAnyException();

        result = Status.OK;
        fetches.up(channel);
        assertThatCode(() -> prepare("shop:2")).doesNotThrowAnyException();
    }

    @Test
    void aRefusalRejectsTheTaskUnlessItsImageHasADigest() {
        result = Status.FAILED_PRECONDITION.withDescription("the nodes that have it are down");

        assertThatExceptionOfType(ExecutorException.class).isThrownBy(() -> prepare("shop:2"))
                .withMessage("the nodes that have it are down").matches(refusal -> !refusal.temporary());
        assertThatCode(() -> prepare("shop:2@sha256:" + "0".repeat(64))).doesNotThrowAnyException();
    }
}
