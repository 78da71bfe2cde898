package io.osmia.addon.baseline;

import io.osmia.api.admission.ReviewedService;
import io.osmia.api.admission.ReviewedVolume;
import io.osmia.api.executor.Driver;
import io.osmia.api.executor.Mount;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules about mounts and volumes. */
final class StorageRules {

    private static final String KEY = "volumes";
    private static final Pattern SOCKET = Pattern.compile("(/var)?/run/docker\\.sock");

    /** Templates and the separators of engines could turn a checked source into another one. */
    private static final Pattern NOT_PLAIN = Pattern.compile("^[^/]|^$|/\\.\\.?(/|$)|[{:,\\p{Cc}]");

    private StorageRules() {}

    static void check(Review review) {
        if (review.object() instanceof ReviewedVolume volume) {
            if (!volume.driver().options().isEmpty() || volume.labels().containsKey("osmia.adopt")) {
                review.refuse("volume-options", "a volume with options or --adopt could access any existing storage");
            }
        } else if (review.object() instanceof ReviewedService service) {
            for (Mount mount : service.workload().mounts()) {
                switch (mount.type()) {
                    case VOLUME -> volume(review, mount);
                    case TMPFS, CLUSTER -> {}
                    default -> bind(review, mount);
                }
            }
        }
    }

    private static void volume(Review review, Mount mount) {
        Driver driver = mount.volume().driver();
        if (!driver.options().isEmpty() || !List.of("", "local").contains(driver.name())) {
            review.refuse("volume-options",
                    "with a driver or options, the volume " + mount.source() + " could access any folder or device",
                    KEY,
                    mount.target());
        }
        String name = review.expanded(mount.source());
        if (review.isLimited() && !name.isEmpty() && !(name.matches("[\\w.+-]+") && review.team().ownsName(name))) {
            review.refuse("volumes",
                    "the volume " + mount.source() + " does not belong to the team; its name must begin with "
                            + String.join(" or ", review.team().namePrefixes()),
                    KEY, mount.target());
        }
    }

    private static void bind(Review review, Mount mount) {
        String source = normal(mount.source());
        if (SOCKET.matcher(source).matches()) {
            if (review.isLimited() || !"viewer".equals(review.object().labels().get("osmia.docker-socket"))) {
                review.refuse("docker-socket", "Docker's socket cannot be limited to a team or a task", KEY,
                        mount.target());
            }
            return;
        }
        List<String> folders =
                Stream.concat(review.team().folders().stream(), review.entries(review.config().folders()).stream())
                        .map(StorageRules::normal).toList();
        if (NOT_PLAIN.matcher(mount.source()).find()) {
            review.refuse("bind-mounts", "the source " + mount.source() + " is not a plain absolute path", KEY,
                    mount.target());
        } else if (folders.stream().noneMatch(folder -> contains(folder, source))) {
            review.refuseUnless(
                    review.team().name().isEmpty() ? review.setting("folders", "DIR") : review.teamFlag("--folders"),
                    "bind-mounts", mount.source() + " is not inside an allowed folder", KEY, mount.target());
        } else if (!isSafeFromLinks(source, mount.readOnly(), folders)) {
            review.refuse("nested-binds",
                    mount.source() + " must be directly in an allowed folder, or that folder read-only:"
                            + " otherwise a task could redirect a mount with a symbolic link",
                    KEY, mount.target());
        } else if (folders.stream().anyMatch(folder -> contains(source, folder))
                && review.object().labels().getOrDefault("osmia.selinux-relabel", "").contains(mount.target() + ":Z")) {
            review.refuse("profiles", "the SELinux option Z would make " + mount.source() + " inaccessible to all"
                    + " other tasks; use z", KEY,
                    mount.target());
        }
    }

    /** Engines follow links in a source, so no task may write to a folder on the way to one. */
    private static boolean isSafeFromLinks(String source, boolean readOnly, List<String> folders) {
        return (folders.contains(source) || folders.contains(source.substring(0, source.lastIndexOf('/'))))
                && (readOnly || folders.stream().noneMatch(folder -> contains(source, folder)));
    }

    private static boolean contains(String folder, String path) {
        return (path + "/").startsWith(folder + "/");
    }

    /** Without repeated and final slashes; the root is empty. */
    private static String normal(String path) {
        return path.replaceAll("/+", "/").replaceFirst("/$", "");
    }
}
