package io.osmia.engines;

import com.google.protobuf.BoolValue;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.osmia.wire.csi.ControllerGetCapabilitiesRequest;
import io.osmia.wire.csi.ControllerGetCapabilitiesResponse;
import io.osmia.wire.csi.ControllerGrpc;
import io.osmia.wire.csi.ControllerPublishVolumeRequest;
import io.osmia.wire.csi.ControllerPublishVolumeResponse;
import io.osmia.wire.csi.ControllerServiceCapability;
import io.osmia.wire.csi.ControllerUnpublishVolumeRequest;
import io.osmia.wire.csi.ControllerUnpublishVolumeResponse;
import io.osmia.wire.csi.CreateVolumeRequest;
import io.osmia.wire.csi.CreateVolumeResponse;
import io.osmia.wire.csi.DeleteVolumeRequest;
import io.osmia.wire.csi.DeleteVolumeResponse;
import io.osmia.wire.csi.GetPluginCapabilitiesRequest;
import io.osmia.wire.csi.GetPluginCapabilitiesResponse;
import io.osmia.wire.csi.IdentityGrpc;
import io.osmia.wire.csi.NodeGetCapabilitiesRequest;
import io.osmia.wire.csi.NodeGetCapabilitiesResponse;
import io.osmia.wire.csi.NodeGetInfoRequest;
import io.osmia.wire.csi.NodeGetInfoResponse;
import io.osmia.wire.csi.NodeGrpc;
import io.osmia.wire.csi.NodePublishVolumeRequest;
import io.osmia.wire.csi.NodePublishVolumeResponse;
import io.osmia.wire.csi.NodeServiceCapability;
import io.osmia.wire.csi.NodeStageVolumeRequest;
import io.osmia.wire.csi.NodeStageVolumeResponse;
import io.osmia.wire.csi.NodeUnpublishVolumeRequest;
import io.osmia.wire.csi.NodeUnpublishVolumeResponse;
import io.osmia.wire.csi.NodeUnstageVolumeRequest;
import io.osmia.wire.csi.NodeUnstageVolumeResponse;
import io.osmia.wire.csi.PluginCapability;
import io.osmia.wire.csi.ProbeRequest;
import io.osmia.wire.csi.ProbeResponse;
import io.osmia.wire.csi.VolumeCapability;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A storage driver for tests: its volumes are folders, and publishing one makes a symbolic link to it, which needs no
 * rights. It keeps to the Container Storage Interface where that is strict: calls may be repeated, volumes are staged before
 * they are published, and what is in use is not deleted. Calls are recorded, and can be made to fail.
 */
public final class FolderDriver implements AutoCloseable {

    /** Optional capabilities of the driver. */
    public enum Ability {
        CONTROLLER,
        PUBLISH,
        STAGE,
        /** Stages and publishes with bind mounts instead of links. Needs STAGE, and root. */
        MOUNT
    }

    private final Path folder;
    private final String nodeId;
    private final Set<Ability> abilities;
    private final EventLoopGroup threads = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Server server;

    /* All guarded by this. */
    private final Map<String, CreateVolumeRequest> volumes = new TreeMap<>();
    private final Map<String, Set<String>> reachable = new HashMap<>();
    private final Map<String, Map<String, String>> secrets = new HashMap<>();
    private final Map<String, String> staged = new HashMap<>();
    private final Map<String, Queue<Status>> failures = new HashMap<>();
    private final List<String> calls = new ArrayList<>();
    private final Map<String, Duration> timeLimits = new HashMap<>();
    private boolean ready = true;

    /**
     * Starts the driver.
     *
     * @param socket the socket to listen on; an existing file is replaced
     * @param folder for the volumes; drivers of several nodes may share it
     * @param nodeId the driver's id of its node
     */
    public FolderDriver(Path socket, Path folder, String nodeId, Set<Ability> abilities) throws IOException {
        this.folder = folder;
        this.nodeId = nodeId;
        this.abilities = Set.copyOf(abilities);
        Files.createDirectories(folder);
        Files.createDirectories(socket.getParent());
        Files.deleteIfExists(socket);
        server = NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                .channelType(NioServerDomainSocketChannel.class)
                .bossEventLoopGroup(threads)
                .workerEventLoopGroup(threads)
                .withChildOption(ChannelOption.SO_KEEPALIVE, null)
                .intercept(new Failing())
                .addService(new Identity())
                .addService(new Controller())
                .addService(new Node())
                .build()
                .start();
    }

    /** Makes the next calls of this method, such as {@code CreateVolume}, fail with these statuses, in order. */
    public synchronized void fail(String method, Status... with) {
        failures.computeIfAbsent(method, m -> new ArrayDeque<>()).addAll(List.of(with));
    }

    public synchronized void ready(boolean is) {
        ready = is;
    }

    /** The calls so far that change something, as {@code METHOD VOLUME}; failed ones too. */
    public synchronized List<String> calls() {
        return List.copyOf(calls);
    }

    /** The secrets that came with the last call of each method, such as {@code DeleteVolume}. */
    public synchronized Map<String, Map<String, String>> secrets() {
        return Map.copyOf(secrets);
    }

    /** The time that was left for the last call of each kind, by its entry in {@link #calls}. */
    public synchronized Map<String, Duration> timeLimits() {
        return Map.copyOf(timeLimits);
    }

    /** The names of the existing volumes. */
    public synchronized Set<String> volumes() {
        return new TreeSet<>(volumes.keySet());
    }

    /** The request that created the volume. */
    public synchronized @Nullable CreateVolumeRequest request(String name) {
        return volumes.get(name);
    }

    /** The driver's ids of the nodes on which the volume is published. */
    public synchronized Set<String> nodesOf(String name) {
        return new TreeSet<>(reachable.getOrDefault(name, Set.of()));
    }

    @Override
    public void close() {
        server.shutdownNow();
        try {
            server.awaitTermination(5, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        threads.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    private synchronized @Nullable Status failure(String method) {
        Queue<Status> queue = failures.get(method);
        return queue == null ? null : queue.poll();
    }

    /** Records the calls that are scripted to fail, and ends them before they reach their method. */
    private final class Failing implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            String method = call.getMethodDescriptor().getBareMethodName();
            Status failure = failure(String.valueOf(method));
            if (failure != null) {
                record(method + " failed");
                call.close(failure, new Metadata());
                return new ServerCall.Listener<>() {};
            }
            return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {};
        }
    }

    private synchronized void record(String call) {
        calls.add(call);
    }

    /** Computes a response, or throws a refusal. */
    private interface Answer<A> {
        A get() throws StatusException, IOException;
    }

    private <A> void answer(String call, StreamObserver<A> observer, Answer<A> answer) {
        try {
            A given;
            synchronized (this) {
                record(call);
                if (Context.current().getDeadline() instanceof Deadline deadline) {
                    timeLimits.put(call, Duration.ofSeconds(deadline.timeRemaining(TimeUnit.SECONDS)));
                }
                given = answer.get();
            }
            observer.onNext(given);
            observer.onCompleted();
        } catch (StatusException refusal) {
            observer.onError(refusal);
        } catch (IOException e) {
            observer.onError(Status.INTERNAL.withDescription(e.toString()).asException());
        }
    }

    private static <A> void plain(StreamObserver<A> observer, A answer) {
        observer.onNext(answer);
        observer.onCompleted();
    }

    private static StatusException refusal(Status status, String text) {
        return status.withDescription(text).asException();
    }

    private void mustExist(String volume) throws StatusException {
        if (!Files.isDirectory(folder.resolve(volume))) {
            throw refusal(Status.NOT_FOUND, "no volume " + volume);
        }
    }

    private static void need(boolean given, String what) throws StatusException {
        if (!given) {
            throw refusal(Status.INVALID_ARGUMENT, what + " is missing");
        }
    }

    private static void check(VolumeCapability capability) throws StatusException {
        need(capability.getAccessMode().getMode() != VolumeCapability.AccessMode.Mode.UNKNOWN, "access mode");
        need(capability.hasMount(), "access type mount");
    }

    private final class Identity extends IdentityGrpc.IdentityImplBase {
        @Override
        public void probe(ProbeRequest request, StreamObserver<ProbeResponse> observer) {
            boolean is;
            synchronized (FolderDriver.this) {
                is = ready;
            }
            plain(observer, ProbeResponse.newBuilder().setReady(BoolValue.of(is)).build());
        }

        @Override
        public void getPluginCapabilities(
                GetPluginCapabilitiesRequest request, StreamObserver<GetPluginCapabilitiesResponse> observer) {
            GetPluginCapabilitiesResponse.Builder response = GetPluginCapabilitiesResponse.newBuilder();
            if (abilities.contains(Ability.CONTROLLER)) {
                response.addCapabilities(PluginCapability.newBuilder()
                        .setService(PluginCapability.Service.newBuilder()
                                .setType(PluginCapability.Service.Type.CONTROLLER_SERVICE)));
            }
            plain(observer, response.build());
        }
    }

    private final class Controller extends ControllerGrpc.ControllerImplBase {
        @Override
        public void controllerGetCapabilities(
                ControllerGetCapabilitiesRequest request, StreamObserver<ControllerGetCapabilitiesResponse> observer) {
            ControllerGetCapabilitiesResponse.Builder response = ControllerGetCapabilitiesResponse.newBuilder()
                    .addCapabilities(capability(ControllerServiceCapability.RPC.Type.CREATE_DELETE_VOLUME));
            if (abilities.contains(Ability.PUBLISH)) {
                response.addCapabilities(capability(ControllerServiceCapability.RPC.Type.PUBLISH_UNPUBLISH_VOLUME));
            }
            plain(observer, response.build());
        }

        private static ControllerServiceCapability capability(ControllerServiceCapability.RPC.Type type) {
            return ControllerServiceCapability.newBuilder()
                    .setRpc(ControllerServiceCapability.RPC.newBuilder().setType(type))
                    .build();
        }

        @Override
        public void createVolume(CreateVolumeRequest request, StreamObserver<CreateVolumeResponse> observer) {
            answer("CreateVolume " + request.getName(), observer, () -> {
                need(!request.getName().isEmpty(), "name");
                need(request.getVolumeCapabilitiesCount() > 0, "volume capability");
                check(request.getVolumeCapabilities(0));
                CreateVolumeRequest former = volumes.putIfAbsent(request.getName(), request);
                if (former != null && !former.getCapacityRange().equals(request.getCapacityRange())) {
                    throw refusal(Status.ALREADY_EXISTS, request.getName() + " exists with another capacity");
                }
                Files.createDirectories(folder.resolve(request.getName()));
                CreateVolumeResponse.Builder response = CreateVolumeResponse.newBuilder();
                response.getVolumeBuilder()
                        .setVolumeId(request.getName())
                        .setCapacityBytes(request.getCapacityRange().getRequiredBytes())
                        .putVolumeContext("kind", "folder");
                return response.build();
            });
        }

        @Override
        public void deleteVolume(DeleteVolumeRequest request, StreamObserver<DeleteVolumeResponse> observer) {
            answer("DeleteVolume " + request.getVolumeId(), observer, () -> {
                need(!request.getVolumeId().isEmpty(), "volume id");
                secrets.put("DeleteVolume", request.getSecretsMap());
                if (!reachable.getOrDefault(request.getVolumeId(), Set.of()).isEmpty()) {
                    throw refusal(Status.FAILED_PRECONDITION, request.getVolumeId() + " is in use");
                }
                volumes.remove(request.getVolumeId());
                deleteAll(folder.resolve(request.getVolumeId()));
                return DeleteVolumeResponse.getDefaultInstance();
            });
        }

        @Override
        public void controllerPublishVolume(
                ControllerPublishVolumeRequest request, StreamObserver<ControllerPublishVolumeResponse> observer) {
            String volume = request.getVolumeId();
            answer("ControllerPublishVolume " + volume + " " + request.getNodeId(), observer, () -> {
                need(!request.getNodeId().isEmpty(), "node id");
                secrets.put("ControllerPublishVolume", request.getSecretsMap());
                mustExist(volume);
                check(request.getVolumeCapability());
                Set<String> nodes = reachable.computeIfAbsent(volume, v -> new TreeSet<>());
                boolean elsewhere = !nodes.isEmpty() && !nodes.contains(request.getNodeId());
                if (elsewhere && request.getVolumeCapability().getAccessMode().getModeValue() <= 2) {
                    throw refusal(Status.FAILED_PRECONDITION, volume + " is published to " + nodes);
                }
                nodes.add(request.getNodeId());
                return ControllerPublishVolumeResponse.newBuilder()
                        .putPublishContext("reachable-from", request.getNodeId())
                        .build();
            });
        }

        @Override
        public void controllerUnpublishVolume(
                ControllerUnpublishVolumeRequest request,
                StreamObserver<ControllerUnpublishVolumeResponse> observer) {
            String volume = request.getVolumeId();
            answer("ControllerUnpublishVolume " + volume + " " + request.getNodeId(), observer, () -> {
                secrets.put("ControllerUnpublishVolume", request.getSecretsMap());
                Set<String> nodes = reachable.getOrDefault(volume, new TreeSet<>());
                nodes.removeIf(node -> request.getNodeId().isEmpty() || node.equals(request.getNodeId()));
                return ControllerUnpublishVolumeResponse.getDefaultInstance();
            });
        }
    }

    private static void deleteAll(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Runs {@code mount} or {@code umount}; false when it fails. */
    private static boolean run(String... command) throws IOException {
        return new ProcessBuilder(command).redirectError(Redirect.DISCARD).start().onExit().join().exitValue() == 0;
    }

    private static void bind(Path source, Path target) throws IOException {
        if (!run("mount", "--bind", source.toString(), target.toString())) {
            throw new IOException("cannot mount " + target);
        }
    }

    /** Ends a mount, if there is one at this path. */
    public static void unmount(Path path) throws IOException {
        if (!Files.isSymbolicLink(path)) {
            run("umount", path.toString());
        }
    }

    private final class Node extends NodeGrpc.NodeImplBase {
        @Override
        public void nodeGetInfo(NodeGetInfoRequest request, StreamObserver<NodeGetInfoResponse> observer) {
            plain(observer, NodeGetInfoResponse.newBuilder().setNodeId(nodeId).build());
        }

        @Override
        public void nodeGetCapabilities(
                NodeGetCapabilitiesRequest request, StreamObserver<NodeGetCapabilitiesResponse> observer) {
            NodeGetCapabilitiesResponse.Builder response = NodeGetCapabilitiesResponse.newBuilder();
            if (abilities.contains(Ability.STAGE)) {
                response.addCapabilities(NodeServiceCapability.newBuilder()
                        .setRpc(NodeServiceCapability.RPC.newBuilder()
                                .setType(NodeServiceCapability.RPC.Type.STAGE_UNSTAGE_VOLUME)));
            }
            plain(observer, response.build());
        }

        @Override
        public void nodeStageVolume(NodeStageVolumeRequest request, StreamObserver<NodeStageVolumeResponse> observer) {
            String volume = request.getVolumeId();
            answer("NodeStageVolume " + volume, observer, () -> {
                mustExist(volume);
                check(request.getVolumeCapability());
                need(Files.isDirectory(Path.of(request.getStagingTargetPath())), "folder for staging");
                String former = staged.putIfAbsent(volume, request.getStagingTargetPath());
                if (former != null && !former.equals(request.getStagingTargetPath())) {
                    throw refusal(Status.FAILED_PRECONDITION, volume + " is staged at " + former);
                }
                if (former == null && abilities.contains(Ability.MOUNT)) {
                    bind(folder.resolve(volume), Path.of(request.getStagingTargetPath()));
                }
                return NodeStageVolumeResponse.getDefaultInstance();
            });
        }

        @Override
        public void nodeUnstageVolume(
                NodeUnstageVolumeRequest request, StreamObserver<NodeUnstageVolumeResponse> observer) {
            answer("NodeUnstageVolume " + request.getVolumeId(), observer, () -> {
                if (staged.remove(request.getVolumeId()) != null && abilities.contains(Ability.MOUNT)) {
                    unmount(Path.of(request.getStagingTargetPath()));
                }
                return NodeUnstageVolumeResponse.getDefaultInstance();
            });
        }

        @Override
        public void nodePublishVolume(
                NodePublishVolumeRequest request, StreamObserver<NodePublishVolumeResponse> observer) {
            String volume = request.getVolumeId();
            answer("NodePublishVolume " + volume, observer, () -> {
                mustExist(volume);
                check(request.getVolumeCapability());
                if (abilities.contains(Ability.STAGE) && !staged.containsKey(volume)) {
                    throw refusal(Status.FAILED_PRECONDITION, volume + " is not staged");
                }
                if (abilities.contains(Ability.PUBLISH)
                        && !request.getPublishContextMap().getOrDefault("reachable-from", "").equals(nodeId)) {
                    throw refusal(Status.FAILED_PRECONDITION, volume + " cannot be reached from " + nodeId);
                }
                Path target = Path.of(request.getTargetPath());
                if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
                    // Like many drivers, this one does not check whether its earlier mount is still there.
                    return NodePublishVolumeResponse.getDefaultInstance();
                }
                if (abilities.contains(Ability.MOUNT)) {
                    bind(Path.of(request.getStagingTargetPath()), Files.createDirectory(target));
                } else {
                    Files.createSymbolicLink(target, folder.resolve(volume).toAbsolutePath());
                }
                return NodePublishVolumeResponse.getDefaultInstance();
            });
        }

        @Override
        public void nodeUnpublishVolume(
                NodeUnpublishVolumeRequest request, StreamObserver<NodeUnpublishVolumeResponse> observer) {
            answer("NodeUnpublishVolume " + request.getVolumeId(), observer, () -> {
                if (abilities.contains(Ability.MOUNT)) {
                    unmount(Path.of(request.getTargetPath()));
                }
                Files.deleteIfExists(Path.of(request.getTargetPath()));
                return NodeUnpublishVolumeResponse.getDefaultInstance();
            });
        }
    }
}
