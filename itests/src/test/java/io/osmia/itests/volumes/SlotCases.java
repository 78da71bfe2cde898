package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.Task;
import org.junit.jupiter.api.Test;

/** Commands for one slot of a service with a volume for each. */
abstract class SlotCases {

    private final VolumeHosts hosts;

    SlotCases(VolumeHosts hosts) {
        this.hosts = hosts;
    }

    @Test
    void aNewSlotRejoinsAndAStoppedOneClosesTheGate() throws Exception {
        hosts.create("peer",
                "--volume peer-{{.Task.Slot}}:/data --volume-policy stay --max-unavailable 1 --stop-signal KILL",
                "sleep 9999");
        Task first = hosts.task("peer");
        hosts.osmia("service scale peer=2");
        Task second = hosts.task("peer", first);
        assertThat(hosts.osmia("task exec peer.1 env")).doesNotContain("OSMIA_REJOIN");
        assertThat(hosts.osmia("task exec peer.2 env")).contains("OSMIA_REJOIN=1");

        hosts.osmia("service stop --wait peer.2");
        assertThat(hosts.cluster().running("peer")).map(Task::getId).containsExactly(first.getId());
        hosts.awaitOutput("status", "peer.2 is stopped; 'osmia service start peer.2' starts it");
        assertThat(hosts.refusal("service restart peer.1")).contains("peer.2 is stopped", "--allow-unavailable");

        hosts.osmia("service restart --allow-unavailable peer.1");
        Task restarted = hosts.task("peer", first);
        assertThat(restarted.getSlot()).isOne();
        hosts.osmia("service start peer.2");
        assertThat(hosts.task("peer", restarted).getNodeId()).isEqualTo(second.getNodeId());
    }
}
