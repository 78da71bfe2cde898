package io.osmia.engines;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The programs that engines need: those of this machine, or those of another system in the folder that the property
 * {@code osmia.engines.root} names. An engine then sees {@code /usr} and {@code /etc} of that system, and otherwise the
 * files of this machine.
 */
public final class Programs {

    private static final String ROOT = System.getProperty("osmia.engines.root", "");

    private Programs() {}

    /** Options for {@code unshare} to create an engine's namespaces. */
    static List<String> unshared() {
        return ROOT.isEmpty() ? List.of("--net") : List.of("--net", "--mount");
    }

    /** Options for {@code nsenter} to enter the same namespaces of this process. */
    static List<String> entered(long pid) {
        String net = "--net=/proc/" + pid + "/ns/net";
        return ROOT.isEmpty() ? List.of(net) : List.of(net, "--mount=/proc/" + pid + "/ns/mnt");
    }

    /** The first commands for a shell in the new namespaces. */
    static String arrangement() {
        return ROOT.isEmpty() ? "" : "for d in etc usr; do mount --bind '" + ROOT + "'/$d /$d || exit 1; done; ";
    }

    /** Whether engines see this file. */
    public static boolean exists(String file) {
        return Files.exists(Path.of(ROOT + file));
    }

    /** Skips the test unless engines have this command, which Debian provides in this package. */
    static void want(String name, String debianPackage) {
        Wanted.command(ROOT, name, debianPackage);
    }
}
