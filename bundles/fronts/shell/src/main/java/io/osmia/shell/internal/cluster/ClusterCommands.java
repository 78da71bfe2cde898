package io.osmia.shell.internal.cluster;

import io.osmia.shell.internal.command.Entry;
import io.osmia.shell.offline.OfflineCommand;
import java.util.List;

/** {@code osmia cluster} (rule 10.4.3). */
public final class ClusterCommands {

    public static final Entry GROUP = Entry.group(
            "cluster",
            "Inspect the cluster, change its settings and keys, and back it up.",
            List.of(
                    Entry.command("ls", ClusterLs::new).calling("Control/ListClusters"),
                    Entry.command("inspect", ClusterInspect::new).calling("Control/GetCluster"),
                    Entry.command("status", ClusterStatus::new).calling("ManagerState/GetManagerStatus"),
                    Entry.command("leader", ClusterLeader::new).calling("Control/ListNodes"),
                    Entry.command("what-if", ClusterWhatIf::new).calling("Plans/GetPlan"),
                    Entry.command("update", ClusterUpdate::new).calling("Control/UpdateCluster"),
                    Entry.command("join-token", ClusterJoinToken::new).calling("Control/UpdateCluster"),
                    Entry.command("unlock-key", ClusterUnlockKey::new).calling("CA/GetUnlockKey"),
                    Entry.command("backup", ClusterBackup::new).calling("ManagerState/Backup"),
                    Entry.command("certificate", ClusterCertificate::new),
                    Entry.command("import", ClusterImport::new),
                    Entry.command("restore", session -> new OfflineCommand.Restore()),
                    Entry.command("recover", session -> new OfflineCommand.Recover())));

    private ClusterCommands() {}
}
