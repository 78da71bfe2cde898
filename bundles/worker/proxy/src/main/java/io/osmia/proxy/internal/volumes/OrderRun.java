package io.osmia.proxy.internal.volumes;

import io.grpc.Channel;
import io.grpc.StatusException;
import io.osmia.proxy.internal.NodeEngine;
import io.osmia.settings.NamedVolumes;
import io.osmia.transport.Restic;
import io.osmia.transport.ResticProcess;
import io.osmia.wire.osmia.VolumeOrder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Carries out one order of the leader. An interrupt cancels it. */
record OrderRun(VolumeOrder order, NodeEngine.Current node, Channel manager) {

    /** Shorter than the leader's limit for an order, so that the error has restic's reason. */
    private static final Duration LONGEST_RUN = Duration.ofHours(12).minusMinutes(1);
    private static final Duration OPENING = Duration.ofMinutes(2);
    private static final Duration PROBE_PAUSE = Duration.ofSeconds(10);

    /** Returns the output for the leader. */
    String run() throws IOException, InterruptedException, StatusException {
        if (order.getUnused()) {
            engine().requireUnused(order.getVolume());
        }
        switch (order.getAction()) {
            case PREPARE -> {
                engine().create(order.getVolume(), order.getLabelsMap(), node.isPodman());
                boolean empty = files().prepare(order.getOverwrite());
                files().requireRoom(order.getBytes());
                return Boolean.toString(empty);
            }
            case MEASURE -> {
                return files().measure();
            }
            case FLUSH -> {
                return rsync().flush();
            }
            case SEND -> rsync().send();
            case RECEIVE -> receive();
            case COMMIT -> files().commit(order.getOverwrite(), order.getKeep());
            case PURGE -> {
                if (engine().list().containsKey(order.getVolume())) {
                    files().purge();
                }
            }
            case CLEAN -> files().clean();
            case REMOVE -> engine().remove(order.getVolume());
            case EXEC -> engine().exec(order.getArguments(0), order.getArguments(1));
            case RESTIC -> runRestic(order.getArgumentsList().toArray(String[]::new));
            case RESTORE -> {
                restic(LONGEST_RUN).run("restore", order.getArguments(0), "--no-lock", "--target",
                        files().staging().toString());
                files().flush();
            }
            case CANCEL, UNRECOGNIZED -> throw new IOException("it does not know this order; upgrade it");
        }
        return "";
    }

    private void receive() throws IOException, InterruptedException, StatusException {
        if (order.getArgumentsCount() == 0) {
            rsync().receiveLast();
        } else {
            Rsync.requireProgram();
            rsync().receiveLive(order.getArguments(0));
        }
    }

    private EngineVolumes engine() {
        return new EngineVolumes(node.engine());
    }

    private Rsync rsync() throws IOException {
        return new Rsync(files(), manager, order.getId());
    }

    private void runRestic(String... arguments) throws IOException, InterruptedException {
        if (order.getUrgent()) {
            restic(LONGEST_RUN).runWatched(restic(PROBE_PAUSE.multipliedBy(2)), PROBE_PAUSE, arguments);
        } else {
            restic(arguments[0].equals("cat") ? OPENING : LONGEST_RUN).run(arguments);
        }
    }

    private Restic restic(Duration timeLimit) throws IOException {
        return order.getImage().isEmpty()
                ? new ResticProcess(order.getEnvironmentMap(), files().parent(), timeLimit)
                : new ResticContainer(order, node, files());
    }

    /** Only root can read all files and set their owners. */
    private VolumeFiles files() throws IOException {
        Path files = engine().list().get(order.getVolume());
        if (files == null) {
            throw new IOException("its engine has no local volume " + order.getVolume());
        }
        if (!"root".equals(System.getProperty("user.name")) || !files.endsWith(NamedVolumes.FOLDER)
                || !Files.isDirectory(files)) {
            throw new IOException(
                    "it cannot work on " + files + "; the node has to run as root, on the machine of its engine");
        }
        return new VolumeFiles(order.getVolume(), files, order.getOperationId());
    }
}
