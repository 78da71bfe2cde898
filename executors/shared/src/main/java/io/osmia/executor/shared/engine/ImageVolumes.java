package io.osmia.executor.shared.engine;

import io.osmia.api.executor.Driver;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Mount;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;

/**
 * Gives each {@code VOLUME} of an image, and each mount without a name, a named volume of the task's slot, which the slot's next task on this node gets too. The
 * leader recognizes these volumes by their names (rule 4.9.19). Thread-safe.
 */
public final class ImageVolumes {

    /** Looks into the image. */
    public interface Probe {
        /** The {@link #digest} of the image's folder. */
        Optional<String> contents(String path) throws ExecutorException, InterruptedException;
    }

    private static final Pattern SCRATCH = Pattern.compile("/(?:tmp|run|var/(?:run|tmp|cache|log))(?:/.*)?");
    private static final Pattern PLAIN_PATH = Pattern.compile("[/\\w-]{1,100}");
    private static final Pattern SERVICE_NAME = Pattern.compile("[a-zA-Z0-9][\\w-]*");
    private static final int MOST_REMEMBERED = 1_000;
    private static final int TAR_BLOCK = 512;

    /** By image id and path. */
    private final Map<String, Future<Optional<String>>> known = new ConcurrentHashMap<>();

    /**
     * The task with a named volume at each path that it does not mount otherwise.
     *
     * @param declared the paths of the image's volumes
     */
    public ExecutorTask mounted(ExecutorTask task, String imageId, Collection<String> declared, Probe probe)
            throws ExecutorException, InterruptedException {
        if (!SERVICE_NAME.matcher(task.serviceName()).matches()
                || task.serviceLabels().getOrDefault("osmia.volumes", "").equals("disposable")) {
            return task;
        }
        List<Mount> mounts = new ArrayList<>(task.workload().mounts());
        for (String path : declared.stream().filter(path -> path.startsWith("/")).map(ImageVolumes::normalized).sorted()
                .toList()) {
            if (!SCRATCH.matcher(path).matches()
                    && mounts.stream().noneMatch(mount -> normalized(mount.target()).equals(path))) {
                mounts.add(Mount.volume("", path, false));
            }
        }
        for (int i = 0; i < mounts.size(); i++) {
            Mount mount = mounts.get(i);
            String path = normalized(mount.target());
            if (isAnonymous(mount) && path.startsWith("/") && !SCRATCH.matcher(path).matches()) {
                // Files of the image are code, which must not hide those of the next image.
                Optional<String> code = mount.volume().noCopy() ? Optional.empty() : contents(imageId, path, probe);
                String name = task.serviceName() + "." + task.slot() + "." + code.map("code-"::concat).orElse("image")
                        + suffix(path);
                mounts.set(i, new Mount(mount.type(), name, mount.target(), false, mount.consistency(), mount.bind(),
                        mount.volume(), mount.tmpfs()));
            }
        }
        return mounts.equals(task.workload().mounts()) ? task
                : task.with(task.workload().toBuilder().mounts(mounts).build());
    }

    private static boolean isAnonymous(Mount mount) {
        return mount.type() == Mount.Type.VOLUME && mount.source().isEmpty() && !mount.readOnly()
                && mount.volume().driver().equals(Driver.NONE) && mount.volume().labels().isEmpty();
    }

    /**
     * Asks the probe once for each image and path. It has its own thread, so that it removes its container also if the caller is
     * interrupted. A failure is temporary: the container of an earlier attempt may be in the way.
     */
    public Optional<String> contents(String imageId, String path, Probe probe)
            throws ExecutorException, InterruptedException {
        if (known.size() > MOST_REMEMBERED) {
            known.clear();
        }
        Future<Optional<String>> found = known.computeIfAbsent(imageId + path, _ -> {
            FutureTask<Optional<String>> reading = new FutureTask<>(() -> probe.contents(path));
            Thread.ofVirtual().name("image-volume").start(reading);
            return reading;
        });
        try {
            return found.get();
        } catch (ExecutionException e) {
            known.remove(imageId + path, found);
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new ExecutorException("cannot read " + path + " of the image: " + cause.getMessage(), true, cause);
        }
    }

    private static String normalized(String path) {
        return path.replaceAll("/+", "/").replaceFirst("(?<=.)/$", "");
    }

    /** Such as {@code .var.lib.mysql}. */
    private static String suffix(String path) {
        return PLAIN_PATH.matcher(path).matches() ? path.replace('/', '.')
                : ".." + HexFormat.of().toHexDigits(path.hashCode());
    }

    /**
     * Identifies the files of a tar archive by their names and contents, so that a rebuilt image with the same files keeps its volume.
     * Empty if all files are empty or hidden, as in a new home folder.
     */
    public static Optional<String> digest(InputStream archive) throws IOException {
        BigInteger sum = BigInteger.ZERO; // engines list the files in any order
        boolean filled = false;
        byte[] piece = new byte[64 << 10];
        for (byte[] header = archive.readNBytes(TAR_BLOCK); header.length == TAR_BLOCK && header[0] != 0; header =
                archive.readNBytes(TAR_BLOCK)) {
            long size = header[124] < 0 ? new BigInteger(1, header, 125, 11).longValue()
                    : Long.parseLong(field(header, 124, 12), 8);
            String name = field(header, 345, 155) + "/" + field(header, 0, 100);
            long padding = Math.ceilDiv(size, TAR_BLOCK) * TAR_BLOCK - size;
            if (header[156] != '0' && header[156] != '2') { // neither a file nor a link
                archive.skipNBytes(size + padding);
                continue;
            }
            MessageDigest file = sha256();
            file.update((name + "\0" + field(header, 157, 100) + "\0").getBytes(StandardCharsets.ISO_8859_1));
            for (long left = size; left > 0; left -= piece.length) {
                file.update(piece, 0, archive.readNBytes(piece, 0, (int) Math.min(left, piece.length)));
            }
            archive.skipNBytes(padding);
            sum = sum.add(new BigInteger(1, file.digest()));
            filled |= size > 0 && !name.matches("(?s).+/\\..*");
        }
        return filled ? Optional.of(HexFormat.of().toHexDigits(sum.longValue(), 12)) : Optional.empty();
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("each JDK has SHA-256", e);
        }
    }

    private static String field(byte[] header, int offset, int length) {
        return new String(header, offset, length, StandardCharsets.ISO_8859_1).trim();
    }
}
