package io.osmia.shell.internal.machines;

import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.ssh.NodeCertificate;
import io.osmia.shell.internal.ssh.SshTarget;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * A machine as {@code survey.sh} has found it.
 *
 * @param facts the lines of that script
 */
record Machine(SshTarget login, List<String> facts) {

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
        return (is("debian") && !isBefore("debian", FIRST_DEBIAN_WITH_JAVA))
                || (is("ubuntu") && !isBefore("ubuntu", FIRST_UBUNTU_WITH_JAVA));
    }

    /** @param system the ID of {@code /etc/os-release} */
    boolean is(String system) {
        return fact("system").equals(system);
    }

    /** Debian's testing has no number. */
    boolean isBefore(String system, int release) {
        return is(system) && Ints.tryParse(fact("release").split("\\.", 2)[0]) instanceof Integer own && own < release;
    }

    /** Backups of volumes need 0.14. */
    boolean hasOldRestic() {
        return fact("restic").matches("0\\.(\\d|1[0-3])");
    }

    /** When {@code node add} or {@code cluster upgrade} has installed the file with this checksum, by the machine's clock. */
    Optional<Instant> installed(String checksum) {
        return Optional.ofNullable(Longs.tryParse(fact("installed"))).filter(_ -> fact("build").equals(checksum))
                .map(Instant::ofEpochSecond);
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
                    "has the state of a node in /var/lib/osmia, but the node's certificate cannot be read; restore"
                            + " the certificate, or move that folder away");
        }
    }

    Failure refusal(String text) {
        return Failure.refused(login + " " + text + ". Nothing was changed");
    }

    private String fact(String key) {
        return values(key).stream().findFirst().orElse("");
    }

    private List<String> values(String key) {
        return facts.stream().filter(line -> line.startsWith(key + "=")).map(line -> line.substring(key.length() + 1))
                .toList();
    }
}
