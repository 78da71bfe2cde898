package io.osmia.agent.internal.space;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.regex.Pattern;

/** Tells whether a reboot would start another kernel. Debian leaves no marker for that without unattended-upgrades, and RHEL never does. */
record InstalledKernels(Path folder) {

    private static final String PREFIX = "vmlinuz-";
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    /** An image that was there at the boot does not count: the boot loader has passed it over, and would do so each week. */
    boolean hasNewerThan(String running, Instant boot) throws IOException {
        if (!Files.isReadable(folder)) {
            return false;
        }
        try (DirectoryStream<Path> images = Files.newDirectoryStream(folder, PREFIX + "*")) {
            for (Path image : images) {
                int[] version = numbers(image.getFileName().toString());
                // A package can replace the running kernel under the same name, and Arch's has no version.
                boolean isCandidate = version.length == 0 || Arrays.compare(version, numbers(running)) >= 0;
                if (isCandidate
                        && Files.getAttribute(image, "unix:ctime",
                                LinkOption.NOFOLLOW_LINKS) instanceof FileTime installed
                        && installed.toInstant().isAfter(boot)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static int[] numbers(String version) {
        return NUMBER.matcher(version).results().mapToInt(number -> Integer.parseInt(number.group())).toArray();
    }
}
