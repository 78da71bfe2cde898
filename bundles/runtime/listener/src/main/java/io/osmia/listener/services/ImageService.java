package io.osmia.listener.services;

import io.grpc.BindableService;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.client.OsmiaClient;
import io.osmia.client.engine.NodeEngines;
import io.osmia.model.ImageReference;
import io.osmia.roles.Leadership;
import io.osmia.settings.node.NodeSettings;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.transport.Caller;
import io.osmia.transport.Endpoints;
import io.osmia.transport.memory.Unary;
import io.osmia.wire.osmia.FetchImageRequest;
import io.osmia.wire.osmia.ImageCopyBegun;
import io.osmia.wire.osmia.ImageOutcome;
import io.osmia.wire.osmia.ImagesGrpc;
import io.osmia.wire.osmia.SpreadImageRequest;
import io.osmia.wire.osmia.SpreadImageResponse;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Path;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Serves {@code osmia.v1.Images}. The work runs in the context of the call, so it ends when the caller gives up. */
@Component(service = BindableService.class)
public final class ImageService extends ImagesGrpc.ImagesImplBase {

    private interface Work {
        void run(ImageRelay relay) throws IOException;
    }

    private final Endpoints endpoints;
    private final Store store;
    private final PushedImages records;
    private final Path folder;

    @Activate
    public ImageService(@Reference Leadership leadership, @Reference Endpoints endpoints, @Reference Store store,
            @Reference NodeSettings settings) {
        this.endpoints = endpoints;
        this.store = store;
        this.records = new PushedImages(store, leadership.term());
        this.folder = settings.stateDir();
    }

    @Override
    public void spreadImage(SpreadImageRequest request, StreamObserver<SpreadImageResponse> answer) {
        if (ImageReference.parse(request.getName()).isEmpty() || request.getVersion().getId().isEmpty()) {
            throw Status.INVALID_ARGUMENT.withDescription("give the name of an image, such as shop:2, and its version")
                    .asRuntimeException();
        }
        SpreadImageResponse.Builder response = SpreadImageResponse.newBuilder();
        run(relay -> relay.spread(request).forEach((node, outcome) -> response.putOutcomes(node.getId(),
                ImageOutcome.newBuilder().setResult(ImageOutcome.Result.valueOf(outcome.result().name()))
                        .setReason(outcome.reason()).build())));
        Unary.answer(answer, response.build());
    }

    @Override
    public void fetchImage(FetchImageRequest request, StreamObserver<ImageCopyBegun> answer) {
        Task task = store.view().get(Table.TASKS, request.getTaskId());
        if (task == null || !task.getNodeId().equals(Caller.current().nodeId())) {
            throw Status.NOT_FOUND.withDescription("this node has no task " + request.getTaskId()).asRuntimeException();
        }
        String image = task.getSpec().getContainer().getImage();
        records.get(image)
                .ifPresent(pushed -> run(relay -> relay.fetch(task.getNodeId(), ImageReference.withTag(image), pushed,
                        () -> answer.onNext(ImageCopyBegun.getDefaultInstance()))));
        answer.onCompleted();
    }

    private void run(Work work) {
        ManagedChannel channel = endpoints.openHere();
        try {
            work.run(new ImageRelay(NodeEngines.of(OsmiaClient.over(channel)), records, folder));
        } catch (IOException e) {
            throw Status.FAILED_PRECONDITION.withDescription(e.getMessage())
                    .asRuntimeException();
        } finally {
            channel.shutdownNow();
        }
    }
}
