package io.osmia.engineproxy.internal.volumes;

import io.grpc.Channel;
import io.grpc.StatusException;
import io.osmia.agent.MachineDisk;
import io.osmia.agent.TaskFreezes;
import io.osmia.api.executor.ExecutorException;
import io.osmia.engineproxy.internal.engine.NodeEngine;
import io.osmia.engineproxy.internal.engine.VolumeHolder;
import io.osmia.model.BackupPause;
import io.osmia.model.DataCopy;
import io.osmia.restic.Restic;
import io.osmia.restic.ResticProcess;
import io.osmia.restic.ResticSnapshot;
import io.osmia.settings.NamedVolumes;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.VolumeOrder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Carries out one order of the leader. An interrupt cancels it. */
record OrderRun(VolumeOrder order, NodeEngine.Current node, NodeEngine engines, Channel manager, TaskFreezes freezes) {

    /** Shorter than the leader's limit for an order, so that the error has restic's reason. */
    private static final Duration LONGEST_RUN = Duration.ofHours(12).minusMinutes(1);
    private static final Duration OPENING = Duration.ofMinutes(2);
    private static final Duration PROBE_PAUSE = Duration.ofSeconds(10);

    /** These have a meaning in rsync's configuration. */
    private static final Pattern UNUSUAL = Pattern.compile("[\\p{Cntrl}%\\\\]");

    /** Returns the output for the leader. */
    String run() throws IOException, InterruptedException, StatusException, ExecutorException {
        if (order.getUnused()) {
            engine().requireUnused(order.getVolume());
        }
        for (LocalData record : order.getCopiesList()) {
            DataCopy copy = engine().mounts().disk().read(record);
            if (copy.isMissing(record) || copy.isOutdated(record)) {
                throw new IOException("the files of " + NamedVolumes.text(List.of(record.getName()))
                        + " are lost or stale there; restore or release them first");
            }
        }
        switch (order.getAction()) {
            case PREPARE -> {
                if (NamedVolumes.isFolder(order.getVolume())) {
                    Files.createDirectories(Path.of(order.getVolume(), "..").normalize());
                } else {
                    engine().create(order.getVolume(), order.getLabelsMap(), node.isPodman());
                }
                return prepare(files());
            }
            case MEASURE -> {
                return Long.toString(VolumeFiles.measure(files().files()));
            }
            case PROBE -> {
                return path().orElse(null) instanceof Path found ? kind(found) : "";
            }
            case FLUSH -> {
                return Long.toString(rsync().flush().getEpochSecond());
            }
            case SEND -> rsync().send();
            case RECEIVE -> receive();
            case COMMIT -> files().commit(order.getOverwrite(), order.getKeep());
            case PURGE -> {
                if (path().filter(Files::exists).isPresent()) {
                    files().purge();
                }
            }
            case CLEAN -> files().clean();
            case REMOVE -> {
                new VolumeHolder(node).release(order.getVolume());
                engine().remove(order.getVolume());
            }
            case EXEC -> engine().exec(order.getArguments(0), order.getArguments(1), order.getEnvironmentMap());
            case RESTIC -> {
                Instant begun = Instant.now();
                runRestic(resticArguments().toArray(String[]::new));
                return hasOtherWriter(begun) ? "written" : "";
            }
            case FIND_REDIS -> {
                return new RedisServers(Path.of("/proc")).withUnsavedData(files().files()).orElse("");
            }
            case RESTORE -> restore("/" + files().files().getFileName());
            case RESTORE_PATH -> restore(order.getArguments(1));
            case EMPTY -> files().empty();
            case MIRROR -> {
                freezes.requireSupport(order.getArgumentsList());
                backupCopy().copyLive();
            }
            case FREEZE -> freezes.freeze(order.getOperationId(), order.getArgumentsList(), BackupPause.LIMIT);
            case MIRROR_REST -> backupCopy().copyRest();
            case THAW -> {
                return Long.toString(freezes.thaw(order.getOperationId()).toMillis());
            }
            case CANCEL, MARK, UNRECOGNIZED -> throw new IOException("the node does not support this volume operation;"
                    + " upgrade Osmia on it");
        }
        return "";
    }

    private String prepare(VolumeFiles files) throws IOException, InterruptedException {
        boolean empty = files.requireReplaceable(order.getOverwrite());
        if (order.getResume() && Files.exists(files.incoming(), LinkOption.NOFOLLOW_LINKS)) {
            rsync().distrustIncoming();
            long arrived = VolumeFiles.measure(files.staging());
            files.requireRoom(order.getBytes() - arrived);
            return empty + " " + arrived;
        }
        files.createStaging();
        files.requireRoom(order.getBytes());
        return Boolean.toString(empty);
    }

    private String kind(Path path) throws IOException {
        if (order.getFile() && Files.isRegularFile(path)) {
            return Files.isSymbolicLink(path) || VolumeFiles.isMountPoint(path) ? "fixed" : "regular";
        }
        if (!Files.isDirectory(path)) {
            return "file";
        }
        return Files.isSymbolicLink(path) || VolumeFiles.isMountPoint(path) ? "fixed" : "folder";
    }

    private void receive() throws IOException, InterruptedException, StatusException {
        String source = order.getSourceEngine().isEmpty() ? Rsync.SENDER
                : new OrderRun(order, engines.of(order.getSourceEngine()), engines, manager, freezes).files().files()
                        + "/";
        if (order.getArgumentsCount() == 0) {
            rsync().receiveLast(source);
        } else {
            Rsync.requireProgram();
            rsync().receiveLive(source, order.getArguments(0));
        }
    }

    private void restore(String path) throws IOException, InterruptedException {
        VolumeFiles files = files();
        restic(LONGEST_RUN).run("restore", order.getArguments(0), "--no-lock", "--target", files.snapshot().toString());
        files.adopt(path);
        files.flush();
    }

    /** An urgent order is one for which the writers are stopped. */
    private boolean hasOtherWriter(Instant since) throws IOException, InterruptedException {
        if (savesCopy()) {
            return backupCopy().wasWrittenInPause();
        }
        // A program that keeps writing moves the time of its file on during the search. Only times far ahead do not count.
        Instant end = Instant.now().plus(Duration.ofHours(1));
        return order.getUrgent() && VolumeFiles.wasWritten(files().files(), since, end);
    }

    private boolean savesCopy() {
        return order.getAction() == VolumeOrder.Action.RESTIC && !order.getOperationId().isEmpty();
    }

    private BackupCopy backupCopy() throws IOException {
        VolumeFiles files = files();
        return new BackupCopy(files, new Rsync(files, manager, order));
    }

    private List<String> resticArguments() throws IOException {
        List<String> arguments = new ArrayList<>(order.getArgumentsList());
        if (order.getAbsolute()) {
            arguments.removeLast();
            arguments.addAll(List.of("--tag", ResticSnapshot.ABSOLUTE, files().files().toString()));
        }
        return arguments;
    }

    private EngineVolumes engine() {
        return new EngineVolumes(node.engine());
    }

    private Rsync rsync() throws IOException {
        return new Rsync(files(), manager, order);
    }

    private void runRestic(String... arguments) throws IOException, InterruptedException {
        if (order.getUrgent()) {
            restic(LONGEST_RUN).runWatched(restic(PROBE_PAUSE.multipliedBy(2)), PROBE_PAUSE, arguments);
        } else {
            restic(arguments[0].equals("cat") ? OPENING : LONGEST_RUN).run(arguments);
        }
    }

    private Restic restic(Duration timeLimit) throws IOException {
        VolumeFiles files = files();
        if (!order.getImage().isEmpty()) {
            return new ResticContainer(order, node, files, savesCopy() ? files.incoming() : files.files());
        }
        ResticProcess restic = new ResticProcess(order.getEnvironmentMap(), files.parent(), timeLimit);
        return savesCopy() ? restic.seeing(files.incoming(), files.files()) : restic;
    }

    private Optional<Path> path() throws IOException {
        return new MachineDisk(engine().list()).path(order.getVolume());
    }

    /** Only root can read all files and set their owners. */
    private VolumeFiles files() throws IOException {
        boolean folder = NamedVolumes.isFolder(order.getVolume());
        // On the target of an operation, a bound path only appears with its files.
        boolean incoming = folder && !order.getOperationId().isEmpty();
        Path files = incoming ? Path.of(order.getVolume())
                : path().orElseThrow(() -> new IOException(
                        (folder ? "it has no folder " : "its engine has no local volume ") + order.getVolume()));
        if (folder && (Files.isSymbolicLink(files) || !files.equals(files.normalize())
                || UNUSUAL.matcher(order.getVolume()).find())) {
            throw new IOException(
                    files + " is a link, or has dots, % or control characters; bind the folder by a plain path");
        }
        if (!"root".equals(System.getProperty("user.name"))
                || !(folder || (files.endsWith(NamedVolumes.FOLDER) && Files.isDirectory(files)))) {
            throw new IOException(
                    "it cannot work on " + files + "; the node has to run as root, on the machine of its engine");
        }
        return new VolumeFiles(order.getVolume(), files, order.getOperationId());
    }
}
