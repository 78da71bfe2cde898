package io.osmia.itests.volumes;

import io.osmia.itests.LongTest;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Wanted;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Local data on two machines with Docker and one with Podman. A case begins without services. Volumes, networks and stacks
 * outlast it, so each case needs names of its own for them.
 */
@ExtendWith({NodeLogs.class, SharedCluster.class})
class VolumesIT {

    /** A node that a case restarts must not become DOWN, however slow the machine is. */
    static final String HEARTBEAT = "40s";

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private static VolumeHosts hosts;

    @BeforeAll
    static void threeMachines() throws Exception {
        Wanted.command("rsync", "rsync");
        hosts = new VolumeHosts(dir, 3).allowing("/dev/zero");
        hosts.start();
        hosts.osmia("cluster update --heartbeat-period " + HEARTBEAT);
        hosts.osmia("network create front"); // for the cases with Traefik
        hosts.useRepository(dir);
    }

    @AfterEach
    void removeServices() {
        hosts.cluster().removeServices();
    }

    @AfterAll
    static void end() {
        if (hosts != null) {
            hosts.close();
        }
    }

    @Nested
    class Moves extends MoveCases {
        Moves() {
            super(VolumesIT.hosts);
        }
    }

    @Nested
    class Defaults extends DataDefaultsCases {
        Defaults() {
            super(VolumesIT.hosts);
        }
    }

    @Nested
    class OfImages extends ImageVolumeCases {
        OfImages() {
            super(VolumesIT.hosts, dir);
        }
    }

    @Nested
    class Safety extends DataSafetyCases {
        Safety() {
            super(VolumesIT.hosts);
        }
    }

    @Nested
    class Sharing extends SharingCases {
        Sharing() {
            super(VolumesIT.hosts);
        }
    }

    @Nested
    class Slots extends SlotCases {
        Slots() {
            super(VolumesIT.hosts);
        }
    }

    @Nested
    class RunningMove extends RunningMoveCase {
        RunningMove() {
            super(VolumesIT.hosts);
        }
    }

    @Nested
    @LongTest
    class ComposeMove extends ComposeMoveCase {
        ComposeMove() {
            super(VolumesIT.hosts);
        }
    }

    @Nested
    @LongTest
    class ComposeCommands extends ComposeCommandsCase {
        ComposeCommands() {
            super(VolumesIT.hosts);
        }
    }
}
