package io.osmia.launcher;

import io.osmia.embed.flags.UsageException;
import io.osmia.settings.node.NodeSetting;
import io.osmia.text.FileErrors;
import io.osmia.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads secrets from other places than the command line, which every user of the machine can read. */
final class SecretFlags {

    /** Limit for the length of a secret; a token has 85 characters. */
    static final int LARGEST_KIB = 4;

    /** The same pattern as in {@code PastedText}, which is not on the launcher's class path. */
    private static final Pattern FOREIGN = Pattern.compile("[\\s\\p{Z}\\p{Cf}]+");

    private SecretFlags() {}

    /** Adds secrets from the environment, and replaces {@code @path} by the content of the file. */
    static void complete(Map<NodeSetting, String> values, Map<String, String> env) throws UsageException {
        for (NodeSetting flag : NodeSetting.values()) {
            if (flag.isSecret()) {
                String variable = env.getOrDefault(flag.variable(), "");
                if (!variable.isBlank()) {
                    values.putIfAbsent(flag, variable.strip());
                }
                String given = values.getOrDefault(flag, "");
                if (given.startsWith("@")) {
                    values.put(flag, read(flag, Path.of(given.substring(1))));
                }
                values.computeIfPresent(flag, (same, value) -> pasted(value));
            }
        }
    }

    /**
     * Removes white space and invisible characters, such as a byte order mark. Copying from a terminal, a mail or a web
     * page adds them, and secrets never contain any.
     */
    static String pasted(String secret) {
        return FOREIGN.matcher(secret).replaceAll("");
    }

    private static String read(NodeSetting flag, Path file) throws UsageException {
        try (var in = Files.newInputStream(file)) {
            return TextFile.text(in, LARGEST_KIB).strip();
        } catch (IOException e) {
            throw new UsageException(flag.flag() + ": " + FileErrors.text(file, e));
        }
    }
}
