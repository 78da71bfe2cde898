package io.osmia.shell.internal.machines;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.ssh.NodeCertificate;
import io.osmia.shell.internal.ssh.Ssh;
import java.security.cert.CertificateException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * A machine as {@code survey.sh} has found it.
 *
 * @param facts the lines of that script
 */
record Machine(Ssh ssh, List<String> facts) {

    private static final int FIRST_DEBIAN_WITH_JAVA = 13;
    private static final int FIRST_UBUNTU_WITH_JAVA = 22;

    String name() {
        return fact("hostname");
    }

    String cpu() {
        return fact("cpu");
    }

    String system() {
        return (fact("system") + " " + fact("release")).strip();
    }

    boolean has(String thing) {
        return facts.contains("has=" + thing);
    }

    /** IPv4 only. */
    List<String> addresses() {
        return values("address");
    }

    /** Whether it has the Debian package, or its system has the Java that the package needs. */
    boolean takesPackage() {
        if (has("package") || has("archive")) {
            return has("package");
        }
        // Debian's testing has no number.
        int release = fact("release").matches("\\d{1,4}(\\..*)?") ? Integer.parseInt(fact("release").split("\\.", 2)[0])
                : Integer.MAX_VALUE;
        return switch (fact("system")) {
            case "debian" -> release >= FIRST_DEBIAN_WITH_JAVA;
            case "ubuntu" -> release >= FIRST_UBUNTU_WITH_JAVA;
            default -> false;
        };
    }

    /** Empty if the machine has no node. */
    Optional<NodeCertificate> identity() {
        if (values("certificate").isEmpty() && !has("raft")) {
            return Optional.empty();
        }
        try {
            return Optional.of(NodeCertificate.of(Base64.getDecoder().decode(fact("certificate"))));
        } catch (CertificateException e) {
            throw refusal(
                    "has the state of a node in /var/lib/osmia, and no readable certificate; repair it, or move it away");
        }
    }

    Failure refusal(String text) {
        return Failure.refused(ssh.target() + " " + text + ". Nothing was changed");
    }

    private String fact(String key) {
        return values(key).stream().findFirst().orElse("");
    }

    private List<String> values(String key) {
        return facts.stream().filter(line -> line.startsWith(key + "=")).map(line -> line.substring(key.length() + 1))
                .toList();
    }
}
