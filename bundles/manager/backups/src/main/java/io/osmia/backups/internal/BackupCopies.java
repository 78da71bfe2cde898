package io.osmia.backups.internal;

import io.osmia.model.AgeKey;
import io.osmia.restic.ResticProcess;
import io.osmia.restic.ResticSnapshot;
import io.osmia.roles.Clock;
import io.osmia.settings.BackupSettings;
import io.osmia.store.BackupOrigin;
import io.osmia.store.BackupTarget;
import io.osmia.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Brings a backup to the folder and to restic's repository. A file for each of them remembers the last copy over restarts. */
record BackupCopies(BackupFolder own, BackupSettings settings, Store store, long term, Clock clock) {

    private static final Logger LOG = LoggerFactory.getLogger(BackupCopies.class);
    private static final Duration TIME_LIMIT = Duration.ofMinutes(20);

    private interface Copy {
        void make() throws IOException, InterruptedException;
    }

    /** Makes the missing copies, and returns the failures; one does not prevent the other. */
    String copy(Path backup, BackupKeys keys) throws InterruptedException {
        return Stream.of(once("folder", settings.folder(), backup, () -> toFolder(backup, keys.own())),
                once("restic", settings.restic(), backup, () -> toRestic(backup)))
                .filter(error -> !error.isEmpty()).collect(Collectors.joining("; "));
    }

    private String once(String kind, String target, Path backup, Copy copy) throws InterruptedException {
        Path marker = own.path().resolve(".copied-" + kind);
        String done = backup.getFileName() + " " + target;
        try {
            if (!target.isEmpty() && !(Files.exists(marker) && Files.readString(marker).equals(done))) {
                copy.make();
                Files.writeString(marker, done);
            }
            return "";
        } catch (IOException | IllegalArgumentException e) {
            return String.valueOf(e.getMessage());
        }
    }

    BackupFolder folder() {
        return new BackupFolder(Path.of(settings.folder()), BackupOrigin.of(store.view()).lastPart(), clock);
    }

    private void toFolder(Path backup, AgeKey key) throws IOException {
        BackupFolder folder = folder();
        String name = String.valueOf(backup.getFileName()).replace(own.infix(), folder.infix());
        folder.write(name, key, out -> Files.copy(backup, out));
        folder.trim(settings.keep(), name);
    }

    private void toRestic(Path backup) throws IOException, InterruptedException {
        ClusterRepository repository = repository();
        repository.openForWriting();
        ResticProcess restic = new ResticProcess(repository.variables(), own.path(), TIME_LIMIT);
        Path file = own.path().resolve(ResticSnapshot.STATE_FILE);
        try {
            Files.copy(backup, file, StandardCopyOption.REPLACE_EXISTING);
            restic.run("backup", "--quiet", "--force", "--tag", ResticSnapshot.STATE + "," + origin(),
                    ResticSnapshot.STATE_FILE);
            Files.delete(file);
            restic.run("restore", newestFirst().findFirst().orElse("latest"), "--target", ".");
            if (Files.mismatch(file, backup) >= 0) {
                throw new IOException("the newest copy in restic's repository differs from " + backup
                        + "; compare the clocks of the managers, and run 'restic check'");
            }
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** Returns false if old snapshots stay: a volume may just be saved, or the repository may allow no deletions. */
    boolean trimRestic() throws InterruptedException {
        try {
            repository().forget(newestFirst().skip(settings.keep()).toList());
            return true;
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("backups: old backups of the cluster could not be deleted from the restic repository: {}",
                    e.getMessage());
            return false;
        }
    }

    private Stream<String> newestFirst() throws IOException, InterruptedException {
        return repository().snapshots().reversed().stream()
                .filter(one -> one.isState() && one.origin().equals(origin()))
                .map(ResticSnapshot::id);
    }

    private ClusterRepository repository() {
        return new ClusterRepository(store, term, clock, BackupTarget.restic(store.view()));
    }

    private String origin() {
        return BackupOrigin.of(store.view()).name();
    }
}
