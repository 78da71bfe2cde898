package io.osmia.shell.internal.cluster;

import io.osmia.settings.BackupSettings;
import io.osmia.wire.swarmkit.ClusterSpec;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of {@code cluster update} for scheduled backups. */
final class BackupFlags {

    @Option(names = "--backup-schedule", paramLabel = "SCHEDULE", description = "Cron schedule of the cluster's backups, in UTC; 'off' for never. Empty: @daily.")
    private @Nullable String schedule;

    @Option(names = "--backup-keep", paramLabel = "N", description = "Number of backups to keep. Empty: 7.")
    private @Nullable String keep;

    @Option(names = "--backup-age", paramLabel = "KEYS", description = "age public keys to encrypt the backups to, separated by commas.")
    private @Nullable String age;

    @Option(names = "--backup-folder", paramLabel = "DIR", description = "Folder on the managers that gets a copy of each backup.")
    private @Nullable String folder;

    @Option(names = "--backup-restic", paramLabel = "SECRET", description = "Secret with the environment variables of a restic repository to which the backups are copied.")
    private @Nullable String restic;

    @Option(names = "--backup-image", paramLabel = "IMAGE", description = "restic image for backups and restores of volumes. Empty: use the restic installed on the nodes.")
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
