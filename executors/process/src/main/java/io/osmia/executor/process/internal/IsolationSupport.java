package io.osmia.executor.process.internal;

import java.lang.ProcessBuilder.Redirect;
import io.osmia.api.program.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Whether new tasks are isolated. What the machine lacks for that is checked again, until it has everything. */
final class IsolationSupport {

    private static final Duration RECHECK = Duration.ofSeconds(5);
    private static final Duration LOAD_BOUND = Duration.ofSeconds(30);

    private final boolean wanted;
    private final boolean root;
    private final Cgroups cgroups;

    // Both are guarded by this.
    private String objection = "";
    private long checkedAt = System.nanoTime();

    IsolationSupport(Settings.Mode mode, boolean root, Cgroups cgroups) {
        this.wanted = mode != Settings.Mode.PLAIN;
        this.root = root;
        this.cgroups = cgroups;
        if (wanted) {
            if (root && !hasOverlay()) {
                loadOverlay();
            }
            objection = check();
        }
    }

    boolean isolates() {
        return wanted && objection().isEmpty();
    }

    /** Why tasks cannot be isolated although the mode asks for it; otherwise empty. */
    synchronized String objection() {
        if (!objection.isEmpty() && System.nanoTime() - checkedAt > RECHECK.toNanos()) {
            objection = check();
            checkedAt = System.nanoTime();
        }
        return objection;
    }

    private String check() {
        if (!root) {
            return "the node does not run as root";
        }
        for (String program : List.of("runc", "conmon")) {
            if (Isolation.find(program).isEmpty()) {
                return "cannot find the program " + program + " (Debian package " + program + ")";
            }
        }
        if (!cgroups.usable()) {
            return "control groups cannot be used";
        }
        return hasOverlay() ? "" : "the kernel has no overlay file system; load its module 'overlay'";
    }

    /** The kernel lists a file system only when its module is loaded. */
    private static boolean hasOverlay() {
        try {
            return Files.readString(Path.of("/proc/filesystems")).contains("\toverlay\n");
        } catch (IOException e) {
            return false;
        }
    }

    private static void loadOverlay() {
        try {
            boolean ignored = Program.of(Isolation.path("modprobe"), "overlay").mergeErrors().outputTo(Redirect.DISCARD)
                    .start().waitFor(LOAD_BOUND);
        } catch (IOException e) {
            // The objection names the missing module.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
