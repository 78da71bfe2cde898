package io.osmia.executor.shared.engine;

import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Mount;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Gives each {@code VOLUME} of an image a named volume of the task's slot, which the slot's next task on this node gets too. The
 * leader recognizes these volumes by their names (rule 4.9.19). Thread-safe.
 */
public final class ImageVolumes {

    /** Looks into the image. */
    public interface Probe {
        /** Whether {@link #hasFiles} holds for the image's folder. */
        boolean fills(String path) throws ExecutorException, InterruptedException;
    }

    private static final Pattern SCRATCH = Pattern.compile("/(?:tmp|run|var/(?:run|tmp|cache|log))(?:/.*)?");
    private static final Pattern PLAIN_PATH = Pattern.compile("[/\\w-]{1,100}");
    private static final Pattern SERVICE_NAME = Pattern.compile("[a-zA-Z0-9][\\w-]*");
    private static final int MOST_REMEMBERED = 1_000;
    private static final int TAR_BLOCK = 512;

    /** By image id and path, whether the image has files there. */
    private final Map<String, Boolean> filled = new ConcurrentHashMap<>();

    /**
     * The task with a mount for each path that it does not mount itself.
     *
     * @param declared the paths of the image's volumes
     */
    public ExecutorTask mounted(ExecutorTask task, String imageId, Collection<String> declared, Probe probe)
            throws ExecutorException, InterruptedException {
        if (declared.isEmpty() || !SERVICE_NAME.matcher(task.serviceName()).matches()
                || task.serviceLabels().getOrDefault("osmia.volumes", "").equals("disposable")) {
            return task;
        }
        List<Mount> mounts = new ArrayList<>(task.workload().mounts());
        for (String path : declared.stream().filter(path -> path.startsWith("/")).map(ImageVolumes::normalized).sorted()
                .toList()) {
            if (!SCRATCH.matcher(path).matches()
                    && mounts.stream().noneMatch(mount -> normalized(mount.target()).equals(path))) {
                // Files of the image are code, which must not hide those of the next image.
                String kind = fills(imageId, path, probe) ? "code-" + shortId(imageId) : "image";
                mounts.add(
                        Mount.volume(task.serviceName() + "." + task.slot() + "." + kind + suffix(path), path, false));
            }
        }
        return task.with(task.workload().toBuilder().mounts(mounts).build());
    }

    /** Asks the probe once for each image and path. */
    public boolean fills(String imageId, String path, Probe probe) throws ExecutorException, InterruptedException {
        if (filled.get(imageId + path) instanceof Boolean known) {
            return known;
        }
        if (filled.size() > MOST_REMEMBERED) {
            filled.clear();
        }
        boolean found = probe.fills(path);
        filled.put(imageId + path, found);
        return found;
    }

    private static String normalized(String path) {
        return path.replaceAll("/+", "/").replaceFirst("(?<=.)/$", "");
    }

    private static String shortId(String imageId) {
        return imageId.substring(imageId.indexOf(':') + 1).substring(0, 12);
    }

    /** Such as {@code .var.lib.mysql}. */
    private static String suffix(String path) {
        return PLAIN_PATH.matcher(path).matches() ? path.replace('/', '.')
                : ".." + HexFormat.of().toHexDigits(path.hashCode());
    }

    /** Whether a tar archive has a file with content. Hidden files, such as those of a new home folder, do not count. */
    public static boolean hasFiles(InputStream archive) throws IOException {
        byte[] header = archive.readNBytes(TAR_BLOCK);
        while (header.length == TAR_BLOCK && header[0] != 0) {
            long size = header[124] < 0 ? Long.MAX_VALUE : Long.parseLong(field(header, 124, 12), 8);
            if (header[156] == '0' && size > 0
                    && !(field(header, 345, 155) + "/" + field(header, 0, 100)).matches("(?s).+/\\..*")) {
                return true;
            }
            archive.skipNBytes(Math.ceilDiv(size, TAR_BLOCK) * TAR_BLOCK);
            header = archive.readNBytes(TAR_BLOCK);
        }
        return false;
    }

    private static String field(byte[] header, int offset, int length) {
        return new String(header, offset, length, StandardCharsets.ISO_8859_1).trim();
    }
}
