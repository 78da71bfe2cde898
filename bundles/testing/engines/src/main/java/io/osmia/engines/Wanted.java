package io.osmia.engines;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;

/**
 * Requirements of tests on the machine. If one is missing, the test is skipped; with {@code
 * -Dosmia.requireEngines=true} it fails.
 */
public final class Wanted {

    private static final boolean REQUIRED = Boolean.getBoolean("osmia.requireEngines");

    private Wanted() {}

    /**
     * Requires root. This always skips the test and never fails it, so that ordinary users can use {@code
     * osmia.requireEngines} too.
     */
    public static void root() {
        Assumptions.assumeTrue(
                "root".equals(System.getProperty("user.name")), "not root: a container engine of one's own needs it");
    }

    /** Requires a command, which Debian provides in this package. */
    public static void command(String name, String debianPackage) {
        command("", name, debianPackage);
    }

    /** Requires a command in the system in this folder; an empty folder means this system. */
    static void command(String root, String name, String debianPackage) {
        String path = System.getenv().getOrDefault("PATH", "") + ":/usr/sbin:/sbin";
        boolean present =
                Arrays.stream(path.split(":", -1)).anyMatch(folder -> Files.isExecutable(Path.of(root + folder, name)));
        that(present, "no command " + name + (root.isEmpty() ? "" : " in " + root) + ": install the Debian package "
                + debianPackage);
    }

    /** Requires anything else; the text says what is missing and what to do. */
    public static void that(boolean present, String text) {
        if (!present && REQUIRED) {
            Assertions.fail(text);
        }
        Assumptions.assumeTrue(present, text);
    }
}
