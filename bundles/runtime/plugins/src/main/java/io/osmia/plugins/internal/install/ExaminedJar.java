package io.osmia.plugins.internal.install;

import io.osmia.plugins.internal.install.JarFolders.Stamp;
import io.osmia.plugins.internal.jar.PluginJar;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading one file of a plugin folder.
 *
 * @param stamp the file's stamp when it was read
 * @param jar the plugin; null when the file is none
 * @param refusal why the file is no plugin, or why its installation was refused; otherwise null
 */
record ExaminedJar(Stamp stamp, @Nullable PluginJar jar, @Nullable String refusal) {

    ExaminedJar admitted() {
        return new ExaminedJar(stamp, jar, null);
    }

    ExaminedJar refused(String why) {
        return new ExaminedJar(stamp, jar, why);
    }
}
