package io.osmia.engines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The programs that engines need: those of this machine, or those of another system in the folder that the property
 * {@code osmia.engines.root} names. An engine then sees {@code /usr} and {@code /etc} of that system, and otherwise the
 * files of this machine.
 */
public final class Programs {

    private static final String ROOT = System.getProperty("osmia.engines.root", "");
    private static final String BINDS = "for d in etc usr; do mount --rbind '" + ROOT + "'/$d /$d || exit 1; done; ";

    private Programs() {}

    /** The command of a process that holds an engine's namespaces. It prints {@code up} when it is in them. */
    static List<String> holder(List<String> machine) throws IOException {
        String hold = "echo up; exec sleep 100000";
        if (!machine.isEmpty()) {
            return Stream.concat(on(machine).stream(), Stream.of("sh", "-c", hold)).toList();
        }
        if (ROOT.isEmpty()) {
            return List.of("unshare", "--net", "sh", "-c", "ip link set lo up; " + hold);
        }
        SecretsFolder.share();
        return List.of("unshare", "--net", "--mount", "sh", "-c", "ip link set lo up; " + BINDS + hold);
    }

    /** The command prefix that runs an engine on the test host with this prefix. */
    public static List<String> on(List<String> machine) {
        if (ROOT.isEmpty()) {
            return machine;
        }
        // An engine and the node on its test host have to see each other's mounts, except for /etc and /usr.
        String sharing = "mount --bind /etc/resolv.conf '" + ROOT + "/etc/resolv.conf';"
                + " mount --rbind /etc /etc; mount --rbind /usr /usr;"
                + " mount --make-rshared /; mount --make-rprivate /etc; mount --make-rprivate /usr;"
                + " exec unshare --mount --propagation unchanged \"$@\"";
        return Stream.concat(machine.stream(),
                Stream.of("sh", "-ec", sharing, "sh", "sh", "-c", BINDS + "exec \"$@\"", "sh")).toList();
    }

    /** The command prefix that runs a program in the namespaces of this holder. */
    static List<String> entering(long pid, boolean onMachine) {
        String net = "--net=/proc/" + pid + "/ns/net";
        return ROOT.isEmpty() && !onMachine ? List.of("nsenter", net)
                : List.of("nsenter", net, "--mount=/proc/" + pid + "/ns/mnt");
    }

    /** The place on this machine of a file that engines see. */
    public static Path path(String file) {
        return Path.of(ROOT + file);
    }

    /** Whether engines see this file. */
    public static boolean exists(String file) {
        return Files.exists(path(file));
    }

    /** Skips the test unless engines have this command, which Debian provides in this package. */
    static void want(String name, String debianPackage) {
        Wanted.command(ROOT, name, debianPackage);
    }
}
