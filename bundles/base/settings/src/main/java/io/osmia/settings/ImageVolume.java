package io.osmia.settings;

import io.osmia.wire.swarmkit.Mount;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A volume that an executor has made for a {@code VOLUME} of an image, such as {@code cache.1.image.data} (rule 4.9.19).
 *
 * @param slot 0 for a global service
 * @param isCode whether the image has filled it, so that it belongs to that image
 */
public record ImageVolume(String name, String service, long slot, boolean isCode) {

    private static final Pattern NAME = Pattern.compile("([\\w-]+)\\.(\\d{1,18})\\.(image|code-\\p{XDigit}{12})\\..*");

    public static Optional<ImageVolume> parse(String name) {
        Matcher parts = NAME.matcher(name);
        return parts.matches()
                ? Optional.of(new ImageVolume(name, parts.group(1), Long.parseLong(parts.group(2)),
                        !parts.group(3).equals("image")))
                : Optional.empty();
    }

    public static boolean is(String name) {
        return NAME.matcher(name).matches();
    }

    public String slotName() {
        return service + "." + slot;
    }

    /** Whether the mount puts other files at the path of this volume. */
    public boolean isHiddenBy(Mount mount) {
        return !isCode
                && name.equals(slotName() + ".image" + NamedVolumes.normalized(mount.getTarget()).replace('/', '.'))
                && !List.of(name, template()).contains(mount.getSource())
                && !(mount.getType() == Mount.Type.VOLUME && mount.getSource().isEmpty());
    }

    /** The path in the container. For one with unusual characters, the name only has a hash. */
    public Optional<String> path() {
        String dotted = name.substring(name.indexOf('.', slotName().length() + 1));
        return dotted.startsWith("..") ? Optional.empty() : Optional.of(dotted.replace('.', '/'));
    }

    /** The name for any slot. */
    public String template() {
        return service + ".{{.Task.Slot}}" + name.substring(slotName().length());
    }
}
