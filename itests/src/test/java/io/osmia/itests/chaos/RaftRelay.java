package io.osmia.itests.chaos;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.HandlerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.osmia.itests.harness.Names;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.RawCalls;
import io.osmia.itests.harness.TlsChannels;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.Parser;
import org.jspecify.annotations.Nullable;

/**
 * Stands before a manager's raft port and ends TLS there, so that it sees single messages. It shows each of them to the rules, and
 * delays or repeats it as the machines at both ends say. The messages of one call keep their order.
 */
final class RaftRelay implements AutoCloseable {

    private static final int GREATEST_MESSAGE = 8 << 20;

    /** Of how many requests one is repeated, and the longest time after which its copy arrives. */
    private static final int REPEAT_ONE_OF = 5;
    private static final int REPEAT_WITHIN_MILLIS = 1_500;

    private final Machine machine;
    private final Function<String, Machine> machines;
    private final RaftRules rules;
    private final TlsChannels channels = new TlsChannels();
    private final ManagedChannel target;
    private final Server server;

    /**
     * @param identity a manager whose certificate the relay shows to both sides
     * @param machines finds a machine by the id of its node
     */
    RaftRelay(Machine machine, int port, Node identity, Function<String, Machine> machines, RaftRules rules)
            throws IOException {
        this.machine = machine;
        this.machines = machines;
        this.rules = rules;
        target = channels.as(identity, "127.0.0.1:" + machine.raftPort);
        server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", port))
                .sslContext(TlsChannels.server(identity))
                .maxInboundMessageSize(GREATEST_MESSAGE)
                .directExecutor()
                .fallbackHandlerRegistry(new HandlerRegistry() {
                    @Override
                    public ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
                        return ServerMethodDefinition.create(RawCalls.method(name, MethodDescriptor.MethodType.UNKNOWN),
                                (call, headers) -> new Relayed(call));
                    }
                })
                .build()
                .start();
    }

    private Machine caller(ServerCall<?, ?> call) {
        try {
            SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
            return machines.apply(Names.of((X509Certificate) session.getPeerCertificates()[0], "CN"));
        } catch (SSLPeerUnverifiedException e) {
            throw new IllegalStateException("the handshake demands a certificate", e);
        }
    }

    private ClientCall<byte[], byte[]> open(MethodDescriptor<byte[], byte[]> method,
            ClientCall.Listener<byte[]> replies) {
        target.resetConnectBackoff();
        ClientCall<byte[], byte[]> call = target.newCall(method, CallOptions.DEFAULT);
        call.start(replies, new Metadata());
        call.request(Integer.MAX_VALUE);
        return call;
    }

    /** One direction of a call. */
    private static final class Lane {

        private final Machine from;
        private final Machine to;
        private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

        Lane(Machine from, Machine to) {
            this.from = from;
            this.to = to;
        }

        synchronized void send(Runnable delivery) {
            // A delivery fails when the other side has ended the call, and so do all later ones.
            last = CompletableFuture.allOf(last, from.outgoing.pass(), to.incoming.pass()).thenRun(delivery);
        }
    }

    /** Pairs the replies of one call with its requests, and shows both to the rules. */
    private final class Exchange {

        private final String method;
        private final Map<Long, AppendEntriesRequestProto> appends = new ConcurrentHashMap<>();
        private final Queue<byte[]> others = new ConcurrentLinkedQueue<>();

        Exchange(MethodDescriptor<?, ?> method) {
            this.method = String.valueOf(method.getBareMethodName());
        }

        /** @param sender null for a copy, which the rules have seen */
        void request(byte[] bytes, @Nullable Machine sender) {
            if (!method.equals("appendEntries")) {
                others.add(bytes);
                if (method.equals("installSnapshot")) {
                    machine.snapshotChunks.incrementAndGet();
                }
                return;
            }
            AppendEntriesRequestProto request = parse(AppendEntriesRequestProto.parser(), bytes);
            appends.put(request.getServerRequest().getCallId(), request);
            if (sender != null) {
                rules.sent(request, sender.disk);
            }
        }

        void reply(byte[] bytes) {
            switch (method) {
                case "appendEntries" -> {
                    AppendEntriesReplyProto reply = parse(AppendEntriesReplyProto.parser(), bytes);
                    machine.appendReplies.incrementAndGet();
                    rules.answered(appends.remove(reply.getServerReply().getCallId()), reply, machine.disk);
                }
                case "requestVote" -> rules.answered(parse(RequestVoteRequestProto.parser(), others.remove()),
                        parse(RequestVoteReplyProto.parser(), bytes), machine.disk);
                case "installSnapshot" -> rules.answered(parse(InstallSnapshotRequestProto.parser(), others.remove()),
                        parse(InstallSnapshotReplyProto.parser(), bytes), machine.disk);
                default -> {}
            }
        }

        private static <T> T parse(Parser<T> parser, byte[] bytes) {
            try {
                return parser.parseFrom(bytes);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** A call of another manager, and its continuation to this one. */
    private final class Relayed extends ServerCall.Listener<byte[]> {

        private final MethodDescriptor<byte[], byte[]> method;
        private final Machine caller;
        private final Exchange exchange;
        private final Lane there;
        private final ClientCall<byte[], byte[]> onward;

        Relayed(ServerCall<byte[], byte[]> call) {
            method = call.getMethodDescriptor();
            caller = caller(call);
            exchange = new Exchange(method);
            there = new Lane(caller, machine);
            Lane back = new Lane(machine, caller);
            call.request(Integer.MAX_VALUE);
            onward = open(method, new ClientCall.Listener<>() {
                @Override
                public void onHeaders(Metadata headers) {
                    back.send(() -> call.sendHeaders(new Metadata()));
                }

                @Override
                public void onMessage(byte[] reply) {
                    exchange.reply(reply);
                    back.send(() -> call.sendMessage(reply));
                }

                @Override
                public void onClose(Status status, Metadata trailers) {
                    back.send(() -> call.close(status, trailers));
                }
            });
        }

        @Override
        public void onMessage(byte[] request) {
            exchange.request(request, caller);
            there.send(() -> onward.sendMessage(request));
            ThreadLocalRandom random = ThreadLocalRandom.current();
            if ((caller.outgoing.repeats() || machine.incoming.repeats()) && random.nextInt(REPEAT_ONE_OF) == 0) {
                CompletableFuture.delayedExecutor(random.nextInt(REPEAT_WITHIN_MILLIS), TimeUnit.MILLISECONDS)
                        .execute(() -> repeat(request));
            }
        }

        /** Sends a copy in a call of its own, like a request that was under way on a former connection. */
        private void repeat(byte[] request) {
            Exchange copy = new Exchange(method);
            copy.request(request, null);
            CompletableFuture<Void> answered = new CompletableFuture<>();
            ClientCall<byte[], byte[]> call = open(method, new ClientCall.Listener<>() {
                @Override
                public void onMessage(byte[] reply) {
                    copy.reply(reply);
                    answered.complete(null);
                }
            });
            boolean isAppend = !copy.appends.isEmpty();
            call.sendMessage(request);
            // Ratis does not answer on a stream of appends that its client has completed.
            if (isAppend) {
                answered.thenRun(() -> call.cancel("answered", null));
            } else {
                call.halfClose();
            }
        }

        @Override
        public void onHalfClose() {
            there.send(onward::halfClose);
        }

        @Override
        public void onCancel() {
            there.send(() -> onward.cancel("the caller has gone", null));
        }
    }

    @Override
    public void close() throws InterruptedException {
        server.shutdownNow();
        channels.close();
    }
}
