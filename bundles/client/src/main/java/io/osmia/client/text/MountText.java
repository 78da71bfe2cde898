package io.osmia.client.text;

import io.osmia.wire.swarmkit.Mount;
import java.util.ArrayList;
import java.util.List;

/** Parses the short forms of mounts. Colons separate the parts, so a path with a colon needs {@link MountFields}. */
public final class MountText {

    private static final int OCTAL = 8;
    private static final int ALL_MODES = 07777;

    private MountText() {}

    /** {@code /source:/target}, with {@code :ro} or {@code :rw} behind it. */
    public static Mount bind(String text) {
        String[] parts = text.split(":", -1);
        if (parts.length < 2 || parts.length > 3 || !parts[0].startsWith("/")) {
            throw malformed("bind", text, "/source:/target or /source:/target:ro, without other colons");
        }
        return Mount.newBuilder()
                .setType(Mount.Type.BIND)
                .setSource(parts[0])
                .setTarget(target(parts[1], text))
                .setReadonly(parts.length == 3 && isReadOnly(parts[2], text))
                .build();
    }

    /** {@code /target}, or {@code name:/target}, which may have {@code :ro} or {@code :rw} behind it. */
    public static Mount volume(String text) {
        String[] parts = text.split(":", -1);
        if (parts.length > 3 || (parts.length > 1 && (parts[0].isEmpty() || parts[0].contains("/")))) {
            throw malformed("volume", text,
                    "/target, name:/target or name:/target:ro; --bind takes a path of the node");
        }
        return Mount.newBuilder()
                .setType(Mount.Type.VOLUME)
                .setSource(parts.length == 1 ? "" : parts[0])
                .setTarget(target(parts[parts.length == 1 ? 0 : 1], text))
                .setReadonly(parts.length == 3 && isReadOnly(parts[2], text))
                .build();
    }

    /** {@code /target}, or {@code /target:size=64m,mode=1777,ro}. */
    public static Mount tmpfs(String text) {
        int colon = text.indexOf(':');
        Mount.Builder mount = Mount.newBuilder()
                .setType(Mount.Type.TMPFS)
                .setTarget(target(colon < 0 ? text : text.substring(0, colon), text));
        if (colon >= 0) {
            tmpfsOptions(mount, text.substring(colon + 1));
        }
        return mount.build();
    }

    static String target(String path, String text) {
        if (!path.startsWith("/")) {
            throw new IllegalArgumentException(
                    "malformed mount '" + text + "': the path inside the container begins with /, not '" + path + "'");
        }
        return path;
    }

    private static boolean isReadOnly(String option, String text) {
        return switch (option) {
            case "ro" -> true;
            case "rw" -> false;
            default -> throw new IllegalArgumentException(
                    "malformed mount '" + text + "': only ro or rw may follow the second colon, not '" + option + "'");
        };
    }

    private static IllegalArgumentException malformed(String what, String text, String forms) {
        return new IllegalArgumentException("malformed " + what + " '" + text + "', write it as " + forms);
    }

    private static void tmpfsOptions(Mount.Builder mount, String options) {
        List<String> others = new ArrayList<>();
        for (String option : options.split(",", -1)) {
            if (option.startsWith("size=")) {
                mount.getTmpfsOptionsBuilder().setSizeBytes(Amount.bytes(option.substring("size=".length())));
            } else if (option.startsWith("mode=")) {
                mount.getTmpfsOptionsBuilder().setMode(mode(option.substring("mode=".length())));
            } else if (option.equals("ro") || option.equals("rw")) {
                mount.setReadonly(option.equals("ro"));
            } else if (option.equals("exec") || option.equals("noexec")) {
                others.add(option);
            } else {
                throw new IllegalArgumentException("unknown tmpfs option '" + option + "'");
            }
        }
        if (!others.isEmpty()) {
            mount.getTmpfsOptionsBuilder().setOptions(String.join(",", others));
        }
    }

    static int mode(String text) {
        try {
            int mode = Integer.parseUnsignedInt(text, OCTAL);
            if (mode >= 0 && mode <= ALL_MODES) {
                return mode;
            }
        } catch (NumberFormatException notOctal) {
            // Reported below, like a number out of range.
        }
        throw new IllegalArgumentException("tmpfs mode '" + text + "' is not an octal number up to 7777");
    }
}
