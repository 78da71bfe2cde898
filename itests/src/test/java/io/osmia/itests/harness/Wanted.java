package io.osmia.itests.harness;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;

/**
 * Requirements of tests beyond a base system. If one is missing, the test is skipped with the name of the Debian
 * package to install; with {@code -Dosmia.requireEngines=true} it fails instead.
 */
public final class Wanted {

    private static final boolean REQUIRED = Boolean.getBoolean("osmia.requireEngines");

    /**
     * The reasons for skipped tests that were printed so far. This class prints them, because the test runner only
     * counts skipped tests.
     */
    private static final Set<String> SAID = ConcurrentHashMap.newKeySet();

    private Wanted() {}

    /** The path of a command, which Debian provides in this package. */
    public static Path command(String name, String debianPackage) {
        Optional<Path> found = find(name);
        that(found.isPresent(), "no command " + name + ": install the Debian package " + debianPackage);
        return found.orElseThrow();
    }

    /** Requires root. Never fails the test, so that ordinary users can use {@code osmia.requireEngines} too. */
    public static void root(String why) {
        allowed(isRoot(), "not root: " + why);
    }

    public static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    /** Requires a condition that is neither a command nor root; the text says what is missing and what to do. */
    public static void that(boolean present, String text) {
        if (!present && REQUIRED) {
            Assertions.fail(text);
        }
        allowed(present, text);
    }

    /** Requires something that cannot be installed, such as a permission: the test is skipped in any case. */
    public static void allowed(boolean present, String text) {
        if (!present && SAID.add(text)) {
            System.out.println("Tests are left out: " + text);
        }
        Assumptions.assumeTrue(present, text);
    }

    private static Optional<Path> find(String name) {
        String path = System.getenv().getOrDefault("PATH", "") + File.pathSeparator + "/usr/sbin:/sbin";
        return Arrays.stream(path.split(File.pathSeparator))
                .filter(folder -> !folder.isEmpty())
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
