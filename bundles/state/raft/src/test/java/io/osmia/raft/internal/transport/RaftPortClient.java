package io.osmia.raft.internal.transport;

import io.osmia.roles.Credentials;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/** Sends single requests to a raft port, each on a stream of its own. */
public final class RaftPortClient implements AutoCloseable {

    private final ManagedChannel channel;

    public RaftPortClient(Credentials credentials, String address) {
        ManagerGate gate = new ManagerGate(credentials, (node, certificate) -> Optional.empty());
        channel = NettyChannelBuilder.forTarget(address).sslContext(UnresumedTls.client(credentials, gate)).build();
    }

    public CompletableFuture<AppendEntriesReplyProto> send(AppendEntriesRequestProto.Builder request) {
        return call(RaftServerProtocolServiceGrpc.getAppendEntriesMethod(), request.build());
    }

    public InstallSnapshotReplyProto send(InstallSnapshotRequestProto.Builder request) {
        return call(RaftServerProtocolServiceGrpc.getInstallSnapshotMethod(), request.build()).join();
    }

    public RequestVoteReplyProto send(RequestVoteRequestProto request) {
        return call(RaftServerProtocolServiceGrpc.getRequestVoteMethod(), request).join();
    }

    private <Q, A> CompletableFuture<A> call(MethodDescriptor<Q, A> method, Q request) {
        CompletableFuture<A> reply = new CompletableFuture<>();
        StreamObserver<Q> requests = ClientCalls.asyncBidiStreamingCall(
                channel.newCall(method, CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.MINUTES)),
                new StreamObserver<A>() {
                    @Override
                    public void onNext(A value) {
                        reply.complete(value);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        reply.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {
                        reply.completeExceptionally(new IOException("no reply"));
                    }
                });
        requests.onNext(request);
        // Ratis drops the replies of a stream that its client has completed.
        if (method.getType() == MethodDescriptor.MethodType.UNARY) {
            requests.onCompleted();
        } else {
            reply.thenRun(requests::onCompleted);
        }
        return reply;
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
