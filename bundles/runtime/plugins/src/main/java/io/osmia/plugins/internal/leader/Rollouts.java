package io.osmia.plugins.internal.leader;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.plugins.internal.jar.IncomingJars;
import io.osmia.plugins.internal.jar.JarReader;
import io.osmia.plugins.internal.jar.NotAPlugin;
import io.osmia.plugins.internal.jar.PluginJar;
import io.osmia.transport.TransferProgress;
import io.osmia.wire.osmia.DesiredPlugin;
import io.osmia.wire.osmia.JarUpload;
import io.osmia.wire.osmia.PluginRollout;
import io.osmia.wire.osmia.PluginRollout.ChangeCase;
import io.osmia.wire.osmia.RollOutProgress;
import io.osmia.wire.osmia.RollOutRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The running rollouts. They end with the leadership, but continue when their client disconnects. */
final class Rollouts implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Rollouts.class);
    private static final Path NONE = Path.of("");

    private final ConnectedNodes nodes;
    private final Supplier<List<ConnectedNode>> connected;
    private final DesiredPluginWriter wishes;
    private final JarFinder jars;
    private final TransferProgress transfers;
    private final IncomingJars uploads = new IncomingJars(() -> Files.createTempFile("osmia-rollout-", ".jar"));
    // guarded by this
    private final List<ClusterRollout> underWay = new ArrayList<>();
    private boolean closed;

    Rollouts(ConnectedNodes nodes, Supplier<List<ConnectedNode>> connected, DesiredPluginWriter wishes, JarFinder jars,
            TransferProgress transfers) {
        this.nodes = nodes;
        this.connected = connected;
        this.wishes = wishes;
        this.jars = jars;
        this.transfers = transfers;
    }

    StreamObserver<RollOutRequest> begin(StreamObserver<RollOutProgress> observer) {
        return new Request((ServerCallStreamObserver<RollOutProgress>) observer);
    }

    /** The bytes of an unfinished upload. */
    long arrived(String uploadId) {
        return uploads.size(uploadId);
    }

    /** Registers the rollout, or returns why it may not begin. */
    private synchronized Optional<Status> enter(ClusterRollout rollout) {
        if (closed) {
            return Optional.of(ConnectedNodes.leadershipLost());
        }
        Optional<ClusterRollout> other = underWay.stream().filter(rollout::meets).findFirst();
        if (other.isEmpty()) {
            underWay.add(rollout);
        }
        return other.map(before -> Status.FAILED_PRECONDITION.withDescription(
                "there is another " + before
                        + "; 'osmia plugin ls --all' shows its progress; try again when it has finished"));
    }

    private synchronized void leave(ClusterRollout rollout) {
        underWay.remove(rollout);
    }

    synchronized boolean isAnyUnderWay() {
        return !underWay.isEmpty();
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    /** Stops all rollouts before their next node. */
    @Override
    public synchronized void close() {
        closed = true;
        uploads.clear();
        underWay.forEach(rollout -> rollout.stop("this manager is no longer the leader"));
    }

    /** Receives the request for one rollout and then runs it. The jar is kept in a temporary file until the end. */
    private final class Request implements StreamObserver<RollOutRequest> {

        private final ServerCallStreamObserver<RollOutProgress> caller;
        private PluginRollout wanted = PluginRollout.getDefaultInstance();
        private Path jar = NONE;
        private IncomingJars.Part upload = uploads.open(JarUpload.getDefaultInstance());
        private boolean refused;
        private @Nullable ClusterRollout rollout;

        Request(ServerCallStreamObserver<RollOutProgress> caller) {
            this.caller = caller;
            // Without a handler gRPC throws when a message is sent to a client that has gone.
            caller.setOnCancelHandler(() -> {});
        }

        @Override
        public void onNext(RollOutRequest part) {
            if (part.hasRollout()) {
                wanted = part.getRollout();
            }
            if (part.getStop()) {
                stop();
            }
            if (part.hasUpload()) {
                upload = uploads.open(part.getUpload());
            }
            if (!refused && rollout == null && !part.getChunk().isEmpty()) {
                keep(part);
            }
            if (part.getBegin()) {
                begin();
            }
        }

        private void stop() {
            ClusterRollout running = rollout;
            if (running != null) {
                running.stop("its caller stopped it");
            }
        }

        private void keep(RollOutRequest part) {
            try {
                upload.append(part.getChunk());
                transfers.set(transfer(), upload.position(), 0);
            } catch (IOException | StatusException e) {
                refuseJar(e);
            }
        }

        private TransferProgress.Key transfer() {
            return TransferProgress.Key.ofPlugin("", upload.id());
        }

        private void refuseJar(Exception cause) {
            refuse(cause instanceof StatusException refusal ? refusal.getStatus()
                    : Status.UNAVAILABLE.withDescription("the leader cannot keep the jar: " + cause));
        }

        private void refuse(Status why) {
            refused = true;
            upload.discard();
            transfers.end(transfer());
            forget();
            caller.onError(why.asException());
        }

        private void forget() {
            try {
                if (!jar.equals(NONE)) {
                    Files.deleteIfExists(jar);
                }
            } catch (IOException e) {
                LOG.warn("plugins: cannot delete {}: {}", jar, e.toString());
            }
        }

        /** Nothing begins when the request is incomplete; a rollout that has begun goes on. */
        @Override
        public void onError(Throwable gone) {
            upload.suspend();
        }

        @Override
        public void onCompleted() {
            begin();
        }

        private void begin() {
            if (refused || rollout != null) {
                return;
            }
            if ((wanted.getNodeIdsCount() == 0 && !wanted.getWholeCluster())
                    || wanted.getChangeCase() == ChangeCase.CHANGE_NOT_SET) {
                refuse(Status.INVALID_ARGUMENT.withDescription("a rollout without nodes or without a change"));
                return;
            }
            try {
                jar = upload.position() == 0 ? NONE : upload.complete();
            } catch (IOException | StatusException e) {
                refuseJar(e);
                return;
            }
            transfers.end(transfer());
            ClusterRollout coming = new ClusterRollout(wanted, plugin(), jar, nodes, this::tell);
            Optional<Status> refusal = enter(coming);
            if (refusal.isPresent()) {
                refuse(refusal.get());
                return;
            }
            rollout = coming;
            Thread.ofVirtual().name("rollout").start(() -> run(coming));
        }

        /** The bundle name. An unreadable jar gets a unique name, and each node reports what is wrong with it. */
        private String plugin() {
            try {
                return jar.equals(NONE) ? wanted.getSymbolicName() : JarReader.read(jar, false).symbolicName();
            } catch (NotAPlugin e) {
                return jar.toString();
            }
        }

        private synchronized void tell(RollOutProgress progress) {
            if (!caller.isCancelled()) {
                caller.onNext(progress);
            }
        }

        private void run(ClusterRollout running) {
            Optional<String> notStored = Optional.empty();
            try {
                if (wanted.hasRollback() && wanted.getWholeCluster()) {
                    running.alignRollback(connected.get(),
                            wishes.find(wanted.getSymbolicName()).orElse(DesiredPlugin.getDefaultInstance()), jars);
                }
                running.run();
                notStored = wanted.getWholeCluster() ? store(running) : Optional.empty();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                leave(running);
                forget();
            }
            if (caller.isCancelled()) {
                return;
            }
            if (isClosed()) {
                caller.onError(ConnectedNodes.leadershipLost().asException());
            } else if (notStored.isPresent()) {
                caller.onError(Status.UNAVAILABLE
                        .withDescription("the change cannot be stored for nodes that join later: " + notStored.get())
                        .asException());
            } else {
                caller.onCompleted();
            }
        }

        /** Stores the result for nodes that missed the rollout or join later. Returns the error when storing fails. */
        private Optional<String> store(ClusterRollout ended) throws InterruptedException {
            Optional<Set<String>> digests = ended.result();
            if (digests.isEmpty()) {
                return Optional.empty();
            }
            if (!wanted.hasInstall()) {
                return wishes.changed(wanted, digests.get());
            }
            try {
                PluginJar installed = JarReader.read(jar, false);
                return jars.has(installed.digest()) ? wishes.installed(installed, ended.isRefusedUpdate())
                        : Optional.empty();
            } catch (NotAPlugin e) {
                return Optional.empty(); // every node has refused the jar
            }
        }
    }
}
