package io.osmia.launcher;

import io.osmia.os.DurableFiles;
import io.osmia.text.FileErrors;
import io.osmia.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.regex.Pattern;

/** A file with the environment variables of a systemd unit. Changes keep its other lines. */
record EnvironmentFile(Path path) {

    static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    /** The last value, without its quotes; empty if there is none. */
    String get(String name) throws IOException {
        String value =
                assignment(name).matcher(text()).results().map(found -> found.group(1)).reduce("", (_, last) -> last);
        return value.replace("\\\n", "").strip().replaceFirst("(?s)^([\"'])(.*)\\1$", "$2").replace('\n', ' ');
    }

    /** An empty value removes the variable. */
    void set(String name, String value) throws IOException {
        if (!get(name).equals(value)) {
            String others = assignment(name).matcher(text()).replaceAll("").stripTrailing();
            DurableFiles.write(path,
                    (others.isEmpty() ? "" : others + "\n") + (value.isEmpty() ? "" : name + "=" + value + "\n"),
                    OWNER_ONLY);
        }
    }

    /** A value goes on over lines within quotes, and after a backslash. */
    private static Pattern assignment(String name) {
        return Pattern.compile("(?m)^[ \\t]*" + name + "[ \\t]*=[ \\t]*((?:\"[^\"]*\"|'[^']*')?(?:.*\\\\\\n)*.*)\\n?");
    }

    private String text() throws IOException {
        try {
            return Files.exists(path) ? TextFile.text(path) : "";
        } catch (IOException e) {
            throw new IOException(FileErrors.text(path, e), e);
        }
    }
}
