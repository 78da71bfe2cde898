package io.osmia.network;

import io.osmia.network.internal.diagnosis.Diagnosis;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The part of {@code osmia node doctor} that concerns networks. It changes nothing on the machine. */
public final class NetworkChecks {

    /** The subjects of the findings. */
    public static final List<String> SUBJECTS =
            List.of("networks", "encryption", "names", "firewall", "ports", "nodes");

    private NetworkChecks() {}

    /**
     * Runs all checks, which takes a few seconds when another node does not answer. A finding about {@code networks}
     * skips the other checks.
     *
     * @param tcpPorts the ports that other nodes connect to
     * @param tunnelPort the setting {@code wireguard.port}; 0 for the default
     */
    public static List<Finding> run(Path stateDir, List<Integer> tcpPorts, int tunnelPort)
            throws IOException, InterruptedException {
        return Diagnosis.run(stateDir, tcpPorts, tunnelPort);
    }
}
