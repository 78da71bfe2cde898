package io.osmia.itests.chaos;

import io.osmia.itests.harness.HostProcesses;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A node as a process, with a disk and a network that a test can disturb. */
final class Machine {

    private static final String UNLOCK_KEY = "OSMIA_UNLOCK_KEY";

    final Node node;
    final FaultyDisk disk;
    /** The port of the node itself, behind its relay. */
    final int raftPort = Ports.free();
    final Traffic incoming = new Traffic();
    final Traffic outgoing = new Traffic();
    /* Counts of raft messages, by which a test sees that a catch-up or a transfer is under way. */
    final AtomicLong appendReplies = new AtomicLong();
    final AtomicLong snapshotChunks = new AtomicLong();

    private volatile Ending ending = Ending.NONE;
    private volatile boolean stutters;
    private volatile boolean starting;
    private CompletableFuture<Void> stuttering = CompletableFuture.completedFuture(null);

    /** How the process has ended, and so which state its next start finds. */
    enum Ending {
        NONE,
        /** {@code kill -9}: all that it has written. */
        KILL,
        /** A power cut: synced content under synced names. */
        POWER_CUT,
        /** A power cut after the file system has written its journal: synced content under all names. */
        POWER_CUT_WITH_NAMES
    }

    Machine(Node node) throws IOException {
        this.node = node;
        this.disk = new FaultyDisk(node.stateDir());
    }

    /** Ends the process at once. Does not wait, so the disk can call this in the middle of an operation. */
    void end(Ending how) {
        node.process().toHandle().destroyForcibly();
        if (how != Ending.KILL) {
            disk.powerOff();
        }
        ending = how;
    }

    boolean hasEnded() {
        return ending != Ending.NONE;
    }

    /**
     * Starts the node again if it was ended, and does not wait for it.
     *
     * @param unlockKey asked only if the node's key file is locked
     */
    void restart(Supplier<String> unlockKey) throws IOException, InterruptedException {
        if (!hasEnded()) {
            return;
        }
        node.kill();
        if (ending != Ending.KILL) {
            HostProcesses.killAll(node.stateDir(), disk.read(Machine::tasks));
            disk.powerOn(ending == Ending.POWER_CUT_WITH_NAMES);
        }
        (isLocked() ? node.environment(UNLOCK_KEY, unlockKey.get()) : node.withoutEnvironment(UNLOCK_KEY)).launch();
        ending = Ending.NONE;
        starting = true;
    }

    /** Whether the node was restarted, and nobody has seen it at work since. */
    boolean isStarting() {
        return starting;
    }

    void hasStarted() {
        starting = false;
    }

    /** The ids of the tasks that have a folder. */
    private static List<String> tasks(Inode root) {
        return Stream.ofNullable(root.names.get("worker"))
                .flatMap(worker -> Stream.ofNullable(worker.names.get("process")))
                .flatMap(process -> Stream.ofNullable(process.names.get("tasks")))
                .flatMap(tasks -> tasks.names.keySet().stream())
                .toList();
    }

    /** Whether the node has opened its raft port. */
    boolean listens() throws IOException {
        if (!node.isAlive()) {
            throw new AssertionError(this + " has ended");
        }
        try (Socket probe = new Socket("127.0.0.1", raftPort)) {
            return probe.isConnected();
        } catch (ConnectException closed) {
            return false;
        }
    }

    boolean isLocked() throws IOException {
        return Files.readString(node.stateDir().resolve("certificates/swarm-node.key")).contains("ENCRYPTED");
    }

    /** Stops the process again and again for up to 0.4 s, until {@link #heal}. */
    void stutter(long seed) {
        stutters = true;
        Random random = new Random(seed);
        stuttering = CompletableFuture.runAsync(() -> {
            while (stutters) {
                freeze(Duration.ofMillis(random.nextInt(400)));
                Round.pass(Duration.ofMillis(100 + random.nextInt(500)));
            }
        }, Thread::startVirtualThread);
    }

    /** Stops the process for a time; does nothing to one that has ended. */
    void freeze(Duration time) {
        Process process = node.process();
        signal(process, "STOP");
        Round.pass(time);
        signal(process, "CONT");
    }

    private static void signal(Process process, String name) {
        try {
            if (process.isAlive()) {
                new ProcessBuilder("kill", "-" + name, process.pid() + "").start().onExit().join();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends all slowness. */
    void heal() {
        stutters = false;
        stuttering.join();
        disk.syncTime(Duration.ZERO);
        disk.fullAfter(Long.MAX_VALUE);
        incoming.heal();
        outgoing.heal();
    }

    @Override
    public String toString() {
        return String.valueOf(node.stateDir().getFileName());
    }
}
