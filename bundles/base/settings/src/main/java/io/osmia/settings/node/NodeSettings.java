package io.osmia.settings.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The values of the settings of this node, fixed while it runs. */
public interface NodeSettings {

    /** The value from a flag, else from a file; null if neither has one. */
    @Nullable
    String given(NodeSetting setting);

    /** The value, or its default, which may be empty. */
    default String get(NodeSetting setting) {
        return Objects.requireNonNullElse(given(setting), setting.fallback());
    }

    default boolean isOn(NodeSetting setting) {
        return get(setting).equals("true");
    }

    default List<String> list(NodeSetting setting) {
        return Syntax.list(get(setting));
    }

    /** Whether the bundle is not installed, because of {@code --without} or because its jar is absent. */
    default boolean lacks(OptionalBundle bundle) {
        return bundle.isIn(get(NodeSetting.WITHOUT));
    }

    /** If the setting has a value and needs a missing bundle: the error message, to be appended to its flag or key. */
    default Optional<String> missingBundle(NodeSetting setting) {
        return OptionalBundle.neededBy(setting).filter(bundle -> !get(setting).isEmpty() && lacks(bundle))
                .map(bundle -> bundle.refusal("", "this node"));
    }

    default Duration duration(NodeSetting setting) {
        return Syntax.duration(get(setting));
    }

    /** A given path begins at the working directory, the default at the state directory. */
    default Path path(NodeSetting setting) {
        String path = given(setting);
        return path == null ? stateDir().resolve(setting.fallback()) : Path.of(path).toAbsolutePath();
    }

    /** The state directory of this node; it exists, is writable and locked by this process. */
    default Path stateDir() {
        return Path.of(get(NodeSetting.STATE_DIR));
    }

    /** Host name for the node's description. */
    default String hostname() {
        return get(NodeSetting.HOSTNAME);
    }
}
