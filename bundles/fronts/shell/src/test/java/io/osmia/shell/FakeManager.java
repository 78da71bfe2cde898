package io.osmia.shell;

import com.google.protobuf.ByteString;
import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.wire.osmia.BackupChunk;
import io.osmia.wire.osmia.BackupRequest;
import io.osmia.wire.osmia.ClientCertificatesGrpc;
import io.osmia.wire.osmia.CommandSyntax;
import io.osmia.wire.osmia.CommandsGrpc;
import io.osmia.wire.osmia.GetManagerStatusRequest;
import io.osmia.wire.osmia.GetManagerStatusResponse;
import io.osmia.wire.osmia.IssueClientCertificateRequest;
import io.osmia.wire.osmia.IssueClientCertificateResponse;
import io.osmia.wire.osmia.ListCommandsRequest;
import io.osmia.wire.osmia.ListCommandsResponse;
import io.osmia.wire.osmia.ListEvidenceRequest;
import io.osmia.wire.osmia.ListEvidenceResponse;
import io.osmia.wire.osmia.ListObjectionsRequest;
import io.osmia.wire.osmia.ListObjectionsResponse;
import io.osmia.wire.osmia.ListShadowDecisionsRequest;
import io.osmia.wire.osmia.ListShadowDecisionsResponse;
import io.osmia.wire.osmia.ListVolumeTroublesRequest;
import io.osmia.wire.osmia.ListVolumeTroublesResponse;
import io.osmia.wire.osmia.ManagerStateGrpc;
import io.osmia.wire.osmia.ManagerStatus;
import io.osmia.wire.osmia.ManagersGrpc;
import io.osmia.wire.osmia.NodeEvidence;
import io.osmia.wire.osmia.NodesGrpc;
import io.osmia.wire.osmia.PlacementsGrpc;
import io.osmia.wire.osmia.RevokeClientCertificatesRequest;
import io.osmia.wire.osmia.RevokeClientCertificatesResponse;
import io.osmia.wire.osmia.TransferLeadershipRequest;
import io.osmia.wire.osmia.TransferLeadershipResponse;
import io.osmia.wire.osmia.VolumeTrouble;
import io.osmia.wire.osmia.VolumesGrpc;
import io.osmia.wire.swarmkit.AttachNetworkRequest;
import io.osmia.wire.swarmkit.AttachNetworkResponse;
import io.osmia.wire.swarmkit.CAGrpc;
import io.osmia.wire.swarmkit.DetachNetworkRequest;
import io.osmia.wire.swarmkit.DetachNetworkResponse;
import io.osmia.wire.swarmkit.GetUnlockKeyRequest;
import io.osmia.wire.swarmkit.GetUnlockKeyResponse;
import io.osmia.wire.swarmkit.ResourceAllocatorGrpc;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Fakes of a manager's services other than Control. */
final class FakeManager {

    /** The node id of the manager that answers. */
    volatile String self = "";
    final List<ManagerStatus> statuses = new CopyOnWriteArrayList<>();
    final List<NodeEvidence> evidence = new CopyOnWriteArrayList<>();
    final List<ByteString> backup = new CopyOnWriteArrayList<>();
    final List<TransferLeadershipRequest> transfers = new CopyOnWriteArrayList<>();
    volatile Consumer<StreamObserver<TransferLeadershipResponse>> transferAnswer =
            observer -> answer(observer, TransferLeadershipResponse.getDefaultInstance());
    /** The scheduler's objections, by task id. */
    final Map<String, ListObjectionsResponse> objections = new ConcurrentHashMap<>();
    /** The decisions of shadow strategies, by the requested service id. */
    final Map<String, ListShadowDecisionsResponse> shadows = new ConcurrentHashMap<>();
    /** The requests about client certificates. */
    final List<Object> issued = new CopyOnWriteArrayList<>();
    /** The requests to connect and disconnect containers. */
    final List<Object> attachments = new CopyOnWriteArrayList<>();
    /** The problems of volumes, by volume id. */
    final Map<String, String> troubles = new ConcurrentHashMap<>();
    final FakeRegistries registries = new FakeRegistries();
    /** The commands of plugins. */
    final List<CommandSyntax> commands = new CopyOnWriteArrayList<>();
    volatile ByteString unlockKey = ByteString.EMPTY;

    List<BindableService> services() {
        return List.of(new State(), new Members(), new Evidence(), new Ca(), new Placements(), new Clients(),
                new Allocator(), new Volumes(), new Commands(), registries);
    }

    private final class Commands extends CommandsGrpc.CommandsImplBase {
        @Override
        public void listCommands(ListCommandsRequest request, StreamObserver<ListCommandsResponse> observer) {
            answer(observer, ListCommandsResponse.newBuilder().addAllCommands(commands).build());
        }
    }

    private final class Volumes extends VolumesGrpc.VolumesImplBase {
        @Override
        public void listVolumeTroubles(
                ListVolumeTroublesRequest request, StreamObserver<ListVolumeTroublesResponse> observer) {
            answer(observer, ListVolumeTroublesResponse.newBuilder()
                    .addAllVolumes(request.getVolumeIdsList().stream()
                            .filter(troubles::containsKey)
                            .map(id -> VolumeTrouble.newBuilder().setVolumeId(id).setReason(troubles.get(id)).build())
                            .toList())
                    .build());
        }
    }

    private static <T> void answer(StreamObserver<T> observer, T answer) {
        observer.onNext(answer);
        observer.onCompleted();
    }

    private final class Allocator extends ResourceAllocatorGrpc.ResourceAllocatorImplBase {
        @Override
        public void attachNetwork(AttachNetworkRequest request, StreamObserver<AttachNetworkResponse> observer) {
            attachments.add(request);
            answer(observer, AttachNetworkResponse.newBuilder().setAttachmentId("attached").build());
        }

        @Override
        public void detachNetwork(DetachNetworkRequest request, StreamObserver<DetachNetworkResponse> observer) {
            attachments.add(request);
            answer(observer, DetachNetworkResponse.getDefaultInstance());
        }
    }

    private final class State extends ManagerStateGrpc.ManagerStateImplBase {
        @Override
        public void getManagerStatus(
                GetManagerStatusRequest request, StreamObserver<GetManagerStatusResponse> observer) {
            String wanted = request.getNodeId().isEmpty() ? self : request.getNodeId();
            statuses.stream()
                    .filter(status -> status.getMember().getNodeId().equals(wanted))
                    .findFirst()
                    .ifPresentOrElse(
                            status -> answer(observer, GetManagerStatusResponse.newBuilder().setStatus(status).build()),
                            () -> observer.onError(
                                    Status.UNAVAILABLE.withDescription("connection refused").asRuntimeException()));
        }

        @Override
        public void backup(BackupRequest request, StreamObserver<BackupChunk> observer) {
            backup.forEach(data -> observer.onNext(BackupChunk.newBuilder().setData(data).build()));
            observer.onCompleted();
        }
    }

    private final class Members extends ManagersGrpc.ManagersImplBase {
        @Override
        public void transferLeadership(
                TransferLeadershipRequest request, StreamObserver<TransferLeadershipResponse> observer) {
            transfers.add(request);
            transferAnswer.accept(observer);
        }
    }

    private final class Evidence extends NodesGrpc.NodesImplBase {
        @Override
        public void listEvidence(ListEvidenceRequest request, StreamObserver<ListEvidenceResponse> observer) {
            answer(observer, ListEvidenceResponse.newBuilder().addAllNodes(evidence).build());
        }
    }

    private final class Placements extends PlacementsGrpc.PlacementsImplBase {
        @Override
        public void listShadowDecisions(
                ListShadowDecisionsRequest request, StreamObserver<ListShadowDecisionsResponse> observer) {
            answer(observer, shadows.getOrDefault(
                    request.getServiceId(), ListShadowDecisionsResponse.getDefaultInstance()));
        }

        @Override
        public void listObjections(ListObjectionsRequest request, StreamObserver<ListObjectionsResponse> observer) {
            answer(observer, objections.getOrDefault(request.getTaskId(), ListObjectionsResponse.getDefaultInstance()));
        }
    }

    private final class Clients extends ClientCertificatesGrpc.ClientCertificatesImplBase {
        @Override
        public void issueClientCertificate(
                IssueClientCertificateRequest request, StreamObserver<IssueClientCertificateResponse> observer) {
            issued.add(request);
            if (request.getName().equals("refused")) {
                observer.onError(Status.INVALID_ARGUMENT.withDescription("no such client").asRuntimeException());
                return;
            }
            answer(observer, IssueClientCertificateResponse.newBuilder()
                    .setCertificate(Samples.certificate()).setRoot(Samples.certificate()).build());
        }

        @Override
        public void revokeClientCertificates(
                RevokeClientCertificatesRequest request, StreamObserver<RevokeClientCertificatesResponse> observer) {
            issued.add(request);
            answer(observer, RevokeClientCertificatesResponse.getDefaultInstance());
        }
    }

    private final class Ca extends CAGrpc.CAImplBase {
        @Override
        public void getUnlockKey(GetUnlockKeyRequest request, StreamObserver<GetUnlockKeyResponse> observer) {
            answer(observer, GetUnlockKeyResponse.newBuilder().setUnlockKey(unlockKey).build());
        }
    }
}
