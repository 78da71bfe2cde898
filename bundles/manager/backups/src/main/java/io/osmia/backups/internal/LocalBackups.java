package io.osmia.backups.internal;

import io.osmia.model.AgeKey;
import io.osmia.model.BackupFile;
import io.osmia.os.DurableFiles;
import io.osmia.raft.Backup;
import io.osmia.restic.ResticRepository;
import io.osmia.roles.Clock;
import io.osmia.roles.Leadership;
import io.osmia.settings.BackupSettings;
import io.osmia.store.BackupOrigin;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.ManagerBackups;
import io.osmia.wire.osmia.StoredBackup;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.ClusterSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The backups of this manager, and their copies if it leads. Writing and copying have separate locks, so a target that hangs delays no
 * backup. Thread-safe.
 */
final class LocalBackups {

    private static final Logger LOG = LoggerFactory.getLogger(LocalBackups.class);

    /** The first backup waits, since a new manager has other work and little to save. */
    private static final Duration AFTER_START = Duration.ofMinutes(5);
    private static final Duration RETRY = Duration.ofMinutes(1);
    private static final Duration STALE_AFTER = Duration.ofHours(1);
    private static final Duration RETRY_TRIM = Duration.ofHours(1);
    private static final Duration HANGS_AFTER = Duration.ofMinutes(30);

    /** The outcome of the last attempt, under these settings. */
    private record Attempt(Instant time, Map<String, String> settings, String error) {
        static final Attempt NONE = new Attempt(Instant.EPOCH, Map.of(), "");
    }

    private record Parsed(ClusterSpec spec, BackupSettings settings) {}

    private final Path stateDir;
    private final BackupFolder folder;
    private final BackupDamage damage;
    private final Store store;
    private final Supplier<Optional<Leadership>> leadership;
    private final Clock clock;
    private final Instant started;
    private final Object copying = new Object();
    private volatile @Nullable Parsed parsed;
    private volatile Attempt written = Attempt.NONE;
    private volatile Attempt copied = Attempt.NONE;
    private volatile Instant copyingSince = Instant.MAX;

    // guarded by copying
    private String lastCopied = "";
    private Instant trimDue = Instant.MAX;

    LocalBackups(Path stateDir, String clusterId, Store store, Supplier<Optional<Leadership>> leadership, Clock clock) {
        this.stateDir = stateDir;
        this.folder = new BackupFolder(stateDir.toAbsolutePath().resolve(BackupFile.FOLDER), clusterId, clock);
        this.damage = new BackupDamage(folder.path().resolve(".damaged"));
        this.store = store;
        this.leadership = leadership;
        this.clock = clock;
        this.started = clock.now();
    }

    /** Empty until this manager has received the state. */
    private Cluster cluster() {
        return Objects.requireNonNullElse(store.view().get(Table.CLUSTERS, folder.clusterId()),
                Cluster.getDefaultInstance());
    }

    private BackupKeys keys() {
        return new BackupKeys(stateDir.resolve(BackupFile.KEY), cluster());
    }

    /** Parses the schedule only after a change, since each round asks for it several times. */
    private BackupSettings settings() {
        ClusterSpec spec = cluster().getSpec();
        Parsed last = parsed;
        if (last == null || !last.spec().equals(spec)) {
            last = new Parsed(spec, BackupSettings.of(spec));
            parsed = last;
        }
        return last.settings();
    }

    private Map<String, String> labels() {
        return BackupSettings.labels(cluster().getSpec());
    }

    /** The last backup, if it is for the present keys. One from the future is that of a wrong clock. */
    private Optional<StoredBackup> newest(List<StoredBackup> stored) {
        return stored.reversed().stream().filter(backup -> !Times.of(backup.getTime()).isAfter(clock.now()))
                .findFirst()
                .filter(backup -> backup.getPath().endsWith(folder.suffix(keys().fingerprint())));
    }

    private Optional<Instant> due(List<StoredBackup> stored) {
        Instant now = clock.now();
        Duration wait = labels().isEmpty() && stored.isEmpty() ? AFTER_START : Duration.ZERO;
        Instant first = now.isBefore(started) ? now : started.plus(wait); // the clock may have been set back
        return Optional.ofNullable(settings().times()).filter(_ -> !BackupOrigin.isRehearsal(store.view()))
                .map(times -> newest(stored).map(backup -> times.next(Times.of(backup.getTime()))).orElse(first));
    }

    private boolean mayFollow(Attempt last) {
        return last.error().isEmpty() || !last.settings().equals(labels())
                || Duration.between(last.time(), clock.now()).abs().compareTo(RETRY) >= 0;
    }

    /** Writes and copies a backup on demand. */
    ManagerBackups.Builder now() throws IOException, InterruptedException {
        if (BackupOrigin.isRehearsal(store.view())) {
            throw new IOException(ResticRepository.REHEARSAL);
        }
        write(true);
        copy(true);
        return status();
    }

    /** Writes a backup if one is due, or is demanded. */
    synchronized void write(boolean demanded) {
        if (!cluster().hasSpec() || !(demanded || mayFollow(written))) {
            return;
        }
        Map<String, String> labels = labels();
        String error = "";
        try {
            BackupKeys keys = keys();
            keys.lock(folder);
            if (demanded || due(folder.list()).filter(due -> !due.isAfter(clock.now())).isPresent()) {
                String name = folder.name(clock.now(), keys.fingerprint());
                DurableFiles.createDirectories(folder.path());
                keys.write(folder, name, out -> Backup.write(folder.clusterId(), store.view(), out));
                folder.trim(settings().keep(), name);
            }
        } catch (IOException | IllegalArgumentException e) {
            error = String.valueOf(e.getMessage());
        }
        written = after(written, labels, error);
    }

    /** Copies the newest backup unless that was done. */
    void copy(boolean demanded) throws InterruptedException {
        synchronized (copying) {
            BackupCopies copies = copies().orElse(null);
            if (copies == null) {
                copied = Attempt.NONE;
            } else if ((demanded || mayFollow(copied))
                    && newest(folder.list()).orElse(null) instanceof StoredBackup backup) {
                copyAndTrim(copies, backup.getPath());
            }
        }
    }

    /** Empty unless this manager has to make copies. */
    private Optional<BackupCopies> copies() {
        return leadership.get().filter(_ -> settings().copies() && !BackupOrigin.isRehearsal(store.view()))
                .map(leader -> new BackupCopies(folder, settings(), store, leader.term(), clock));
    }

    private void copyAndTrim(BackupCopies copies, String backup) throws InterruptedException {
        copyingSince = clock.now();
        try {
            copied = after(copied, labels(), copies.copy(Path.of(backup), keys()));
        } finally {
            copyingSince = Instant.MAX;
        }
        if (copied.error().isEmpty()) {
            damage.copied(backup);
        }
        if (copied.error().isEmpty() && !copies.settings().restic().isEmpty()
                && (!backup.equals(lastCopied) || clock.now().isAfter(trimDue))) {
            lastCopied = backup;
            trimDue = copies.trimRestic() ? Instant.MAX : clock.now().plus(RETRY_TRIM);
        }
    }

    /** A write to a network mount can block without end. */
    private String copyError() {
        return copyingSince.isBefore(clock.now().minus(HANGS_AFTER))
                ? "its target has not answered for " + HANGS_AFTER.toMinutes() + " minutes"
                : copied.error();
    }

    private Attempt after(Attempt former, Map<String, String> labels, String error) {
        if (!error.isEmpty() && !error.equals(former.error())) {
            LOG.warn("backups: {}", error);
        }
        return new Attempt(clock.now(), labels, error);
    }

    /** Whether this leader has yet to learn if its copies succeed. */
    boolean awaitsFirstCopy() {
        return settings().copies() && copied.equals(Attempt.NONE) && copyError().isEmpty()
                && newest(folder.list()).isPresent();
    }

    /** Waits for no backup, and touches no target. */
    ManagerBackups.Builder status() {
        ManagerBackups.Builder status =
                ManagerBackups.newBuilder().addAllBackups(folder.list()).setCopies(settings().copies())
                        .setWriteError(written.error()).setCopyError(copyError());
        status.setDamage(damage.of(status.getBackupsList(), copies().isPresent()));
        // While the last attempt is recent and has not failed, an overdue backup is just being written.
        Instant longAgo = clock.now().minus(STALE_AFTER);
        boolean stuck = !written.error().isEmpty() || (written.time().isBefore(longAgo) && started.isBefore(longAgo));
        due(status.getBackupsList())
                .ifPresent(due -> status.setDue(Times.of(due)).setStale(stuck && due.isBefore(longAgo)));
        return status;
    }

    /** The status after reading each backup, and the leader's copies in the folder. */
    ManagerBackups.Builder verify() throws IOException {
        ManagerBackups.Builder status;
        List<AgeKey> own;
        List<StoredBackup> inFolder = new ArrayList<>();
        synchronized (this) {
            own = List.of(keys().own());
            status = status().clearBackups();
            folder.list().forEach(backup -> status.addBackups(BackupKeys.verified(backup, own)));
        }
        if (copies().orElse(null) instanceof BackupCopies copies && !settings().folder().isEmpty()) {
            synchronized (copying) {
                copies.folder().list()
                        .forEach(copy -> inFolder.add(BackupKeys.verified(copy, own)));
            }
        }
        damage.note(status.getBackupsList(), inFolder);
        return status.addAllBackups(inFolder);
    }
}
