package io.osmia.itests.cluster;

import io.osmia.api.admission.AdmissionPolicy;
import io.osmia.api.admission.AdmissionRequest;
import io.osmia.api.admission.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/** A vendor's admission policy, which does what the label {@code verdict} of an object says. */
public final class LabelPolicy implements BundleActivator, AdmissionPolicy {

    private String name = "";

    /** Writes a plugin with this class into the folder. */
    public static Path jar(Path folder, String name, String version) throws IOException {
        Manifest manifest = new Manifest();
        Map.of("Manifest-Version", "1.0", "Bundle-ManifestVersion", "2", "Bundle-SymbolicName", name, "Bundle-Version",
                version,
                "Bundle-Activator", LabelPolicy.class.getName(), "Import-Package",
                "org.osgi.framework,io.osmia.api.admission",
                "Osmia-Plugin", "admission;name=" + name, "Osmia-Spi", "[1.0,2)")
                .forEach(manifest.getMainAttributes()::putValue);
        Path jar = folder.resolve(name + ".jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            // This method uses PluginJars, and a node refuses a jar that lacks a class of its own package.
            for (Class<?> type : List.of(LabelPolicy.class, PluginJars.class)) {
                out.putNextEntry(new JarEntry(PluginJars.entry(type)));
                out.write(PluginJars.code(type));
            }
        }
        return jar;
    }

    @Override
    public void start(BundleContext context) {
        name = context.getBundle().getSymbolicName();
        context.registerService(AdmissionPolicy.class, this, null);
    }

    @Override
    public void stop(BundleContext context) {
        // The framework unregisters the service.
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<Finding> review(AdmissionRequest request) {
        String reason = request.after().kind() + " of " + request.requester().role();
        return switch (request.after().labels().getOrDefault("verdict", name)) {
            case "refuse" -> List.of(Finding.refusal("label", reason).at("deploy", "labels", "verdict"));
            case "warn" -> List.of(Finding.warning("label", reason).at("deploy", "labels", "verdict"));
            case "throw" -> throw new IllegalStateException("on purpose");
            default -> List.of();
        };
    }
}
