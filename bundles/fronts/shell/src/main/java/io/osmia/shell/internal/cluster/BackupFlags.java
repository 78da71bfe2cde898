package io.osmia.shell.internal.cluster;

import io.osmia.settings.BackupSettings;
import io.osmia.wire.swarmkit.ClusterSpec;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of {@code cluster update} for scheduled backups. */
final class BackupFlags {

    @Option(names = "--backup-schedule", paramLabel = "SCHEDULE", description = "When managers write a backup, in UTC; 'off' for never. Empty: @daily.")
    private @Nullable String schedule;

    @Option(names = "--backup-keep", paramLabel = "N", description = "How many backups stay. Empty: 7.")
    private @Nullable String keep;

    @Option(names = "--backup-age", paramLabel = "KEYS", description = "Public keys of age that can open the backups, with commas between them.")
    private @Nullable String age;

    @Option(names = "--backup-folder", paramLabel = "DIR", description = "Folder on the managers that gets a copy of each backup.")
    private @Nullable String folder;

    @Option(names = "--backup-restic", paramLabel = "SECRET", description = "Secret with the environment variables of a restic repository that gets the backups.")
    private @Nullable String restic;

    @Option(names = "--backup-image", paramLabel = "IMAGE", description = "Image with the restic that saves and restores volumes. Empty: that of the machines.")
    private @Nullable String image;

    void mergeInto(ClusterSpec.Builder spec) {
        ClusterUpdate.label(spec, BackupSettings.SCHEDULE, schedule);
        ClusterUpdate.label(spec, BackupSettings.KEEP, keep);
        ClusterUpdate.label(spec, BackupSettings.AGE, age);
        ClusterUpdate.label(spec, BackupSettings.FOLDER, folder);
        ClusterUpdate.label(spec, BackupSettings.RESTIC, restic);
        ClusterUpdate.label(spec, BackupSettings.IMAGE, image);
    }
}
