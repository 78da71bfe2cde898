package io.osmia.pluginhost;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;

/** Decides which services of a bundle are plugins, for the checks, the trials and their use alike. */
public final class PluginServices {

    private static final Pattern NAME = Pattern.compile("name\\s*=\\s*\"?([a-z0-9-]+)");
    private static final String SCHEDULING = "io.osmia.api.scheduling.";

    /** The filter for strategies. Unless told otherwise, bnd registers only the interface that a class names, such as ScoringStrategy. */
    public static final String STRATEGIES = "(objectClass=" + SCHEDULING + "*Strategy)";

    private PluginServices() {}

    /** The name in the manifest, as in {@code osmia plugin ls}; empty for a bundle that is no plugin. */
    public static String pluginName(Bundle bundle) {
        Matcher plugin = NAME.matcher(String.valueOf(bundle.getHeaders("").get("Osmia-Plugin")));
        return plugin.find() ? plugin.group(1) : "";
    }

    /** @param kind the basic interface of a kind of plugins */
    public static boolean isOfKind(ServiceReference<?> service, Class<?> kind) {
        return Stream.of((String[]) service.getProperty(Constants.OBJECTCLASS)).anyMatch(name -> isOfKind(name, kind));
    }

    public static boolean isOfKind(String registeredInterface, Class<?> kind) {
        return isStrategy(kind.getName()) ? isStrategy(registeredInterface)
                : registeredInterface.equals(kind.getName());
    }

    private static boolean isStrategy(String type) {
        return type.startsWith(SCHEDULING) && type.endsWith("Strategy");
    }
}
