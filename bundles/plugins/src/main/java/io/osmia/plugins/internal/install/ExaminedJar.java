package io.osmia.plugins.internal.install;

import io.osmia.plugins.internal.install.JarFolders.Stamp;
import io.osmia.plugins.internal.jar.PluginJar;
import org.jspecify.annotations.Nullable;

/**
 * What one file was found to be.
 *
 * @param stamp the file then
 * @param jar the plugin; absent when it is none
 * @param refusal why it is none, or why it was refused when it was tried; absent when it was not
 */
record ExaminedJar(Stamp stamp, @Nullable PluginJar jar, @Nullable String refusal) {

    ExaminedJar admitted() {
        return new ExaminedJar(stamp, jar, null);
    }

    ExaminedJar refused(String why) {
        return new ExaminedJar(stamp, jar, why);
    }
}
