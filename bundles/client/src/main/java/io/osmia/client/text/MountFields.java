package io.osmia.client.text;

import io.osmia.client.text.Pairs.Pair;
import io.osmia.wire.swarmkit.Mount;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses the value of {@code --mount}: comma-separated fields, quoted as in CSV if they contain a comma. */
public final class MountFields {

    public static final String OPTIONS =
            "readonly, consistency, bind-propagation, bind-recursive, volume-driver, volume-opt,"
                    + " volume-label, volume-nocopy, volume-subpath, tmpfs-size, tmpfs-mode";

    private static final Pattern FIELD = Pattern.compile("\"((?:[^\"]++|\"\")*+)\"(?=,|\\z)|([^,\"][^,]*)");

    private final String text;
    private final Mount.Builder mount = Mount.newBuilder().setType(Mount.Type.VOLUME);

    private MountFields(String text) {
        this.text = text;
    }

    public static Mount parse(String text) {
        return new MountFields(text).parse();
    }

    private Mount parse() {
        Matcher field = FIELD.matcher(text);
        for (int at = 0; at <= text.length(); at = field.end() + 1) {
            if (!field.region(at, text.length()).lookingAt()) {
                throw malformed("a field is empty, or its quotes are not closed");
            }
            String[] pair =
                    (field.group(1) == null ? field.group(2) : field.group(1).replace("\"\"", "\"")).split("=", 2);
            set(pair[0].toLowerCase(Locale.ROOT), pair.length == 1 ? null : pair[1]);
        }
        check();
        return mount.build();
    }

    private void set(String key, @Nullable String value) {
        switch (key) {
            case "readonly", "ro" -> mount.setReadonly(isYes(key, value));
            case "volume-nocopy" -> mount.getVolumeOptionsBuilder().setNocopy(isYes(key, value));
            case "bind-nonrecursive" -> mount.getBindOptionsBuilder().setNonrecursive(isYes(key, value));
            default -> {
                if (value == null) {
                    throw malformed("'" + key + "' is not KEY=VALUE");
                }
                setValue(key, value);
            }
        }
    }

    private void setValue(String key, String value) {
        switch (key) {
            case "type" -> mount.setType(constant(key, value, Mount.Type.values()));
            case "src", "source" -> mount.setSource(value);
            case "dst", "destination", "target" -> mount.setTarget(MountText.target(value, text));
            case "consistency" -> mount.setConsistency(constant(key, value, Mount.Consistency.values()));
            case "bind-propagation" -> mount.getBindOptionsBuilder()
                    .setPropagation(constant(key, value, Mount.BindOptions.Propagation.values()));
            case "bind-recursive" -> setRecursion(value);
            case "volume-driver" -> mount.getVolumeOptionsBuilder().getDriverConfigBuilder().setName(value);
            case "volume-opt" -> {
                Pair option = Pairs.parse(value, key, "volume-opt=type=nfs");
                mount.getVolumeOptionsBuilder().getDriverConfigBuilder().putOptions(option.key(), option.value());
            }
            case "volume-label" -> {
                Pair label = Pairs.parse(value.contains("=") ? value : value + "=", key, "volume-label=key=value");
                mount.getVolumeOptionsBuilder().putLabels(label.key(), label.value());
            }
            case "volume-subpath" -> mount.getVolumeOptionsBuilder().setSubpath(value);
            case "tmpfs-size" -> mount.getTmpfsOptionsBuilder().setSizeBytes(Amount.bytes(value));
            case "tmpfs-mode" -> mount.getTmpfsOptionsBuilder().setMode(MountText.mode(value));
            default -> throw malformed("there is no field '" + key + "'; valid fields: type, src, dst, " + OPTIONS);
        }
    }

    private void setRecursion(String value) {
        Mount.BindOptions.Builder options = mount.getBindOptionsBuilder();
        switch (value) {
            case "enabled" -> options.setNonrecursive(false);
            case "disabled" -> options.setNonrecursive(true);
            case "writable" -> options.setReadonlynonrecursive(true);
            case "readonly" -> options.setReadonlyforcerecursive(true);
            default -> throw malformed("bind-recursive must be enabled, disabled, writable or readonly");
        }
    }

    private void check() {
        Mount.Type type = mount.getType();
        boolean needsSource = type != Mount.Type.VOLUME && type != Mount.Type.TMPFS;
        if (mount.getTarget().isEmpty() || (needsSource && mount.getSource().isEmpty())) {
            throw malformed("write it as type=" + word(type) + switch (type) {
                case TMPFS -> "";
                case BIND, NPIPE -> ",src=/source";
                default -> ",src=VOLUME";
            } + ",dst=/target");
        }
        if (type == Mount.Type.TMPFS && !mount.getSource().isEmpty()) {
            throw malformed("type=tmpfs has no src");
        }
        if (type == Mount.Type.BIND && !mount.getSource().startsWith("/") && !mount.getSource().startsWith("{{")) {
            throw malformed("the src of type=bind must be an absolute path on the node");
        }
        if (type == Mount.Type.VOLUME && mount.getSource().startsWith("/")) {
            throw malformed("a path of the node needs type=bind");
        }
        requireType(mount.hasBindOptions(), Mount.Type.BIND);
        requireType(mount.hasVolumeOptions(), Mount.Type.VOLUME);
        requireType(mount.hasTmpfsOptions(), Mount.Type.TMPFS);
    }

    private void requireType(boolean hasOptions, Mount.Type type) {
        if (hasOptions && mount.getType() != type) {
            throw malformed("the fields " + word(type) + "-* are only for type=" + word(type));
        }
    }

    private <E extends Enum<E>> E constant(String key, String value, E[] all) {
        List<E> known = Stream.of(all).filter(one -> !one.name().equals("UNRECOGNIZED")).toList();
        return known.stream().filter(one -> one.name().equalsIgnoreCase(value)).findFirst().orElseThrow(
                () -> malformed(
                        key + " must be one of " + String.join(", ", known.stream().map(MountFields::word).toList())));
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private boolean isYes(String key, @Nullable String value) {
        return switch (value == null ? "true" : value.toLowerCase(Locale.ROOT)) {
            case "true", "1" -> true;
            case "false", "0" -> false;
            default -> throw malformed(key + " must be true or false");
        };
    }

    private IllegalArgumentException malformed(String reason) {
        return new IllegalArgumentException("malformed mount '" + text + "': " + reason);
    }
}
