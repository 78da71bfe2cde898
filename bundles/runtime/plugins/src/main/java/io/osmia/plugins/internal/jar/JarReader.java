package io.osmia.plugins.internal.jar;

import com.google.common.base.Suppliers;
import io.osmia.model.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.Version;

/** Reads a jar into memory, and refuses a file that is incomplete or is no plugin. */
public final class JarReader {

    /** Manifest header {@code KIND,KIND;name=NAME}. */
    public static final String HEADER = "Osmia-Plugin";

    private static final Pattern HEADER_VALUE =
            Pattern.compile(
                    "\\s*([a-z][a-z, -]*)\\s*;\\s*name\\s*=\\s*\"?([a-z0-9][a-z0-9-]{0,62})\"?\\s*");

    private static final Pattern SYMBOLIC_NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._-]{0,199}");

    /** Size limit of a jar in bytes, far above any real plugin. */
    public static final long MAX_BYTES = 64L << 20;

    private JarReader() {}

    public static PluginJar read(Path file, boolean shipped) throws NotAPlugin {
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw new NotAPlugin("it is larger than " + (MAX_BYTES >> 20) + " MiB");
            }

            Optional<PluginJar> addOn = shipped ? addOn(file) : Optional.empty();
            if (addOn.isPresent()) {
                return addOn.get();
            }
            byte[] bytes = Files.readAllBytes(file);
            try (JarCopy copy = JarCopy.of(bytes)) {
                return describe(file, shipped, Suppliers.ofInstance(sha256(bytes)),
                        JarIntegrity.manifest(copy.file()).getMainAttributes());
            }
        } catch (IOException e) {
            throw new NotAPlugin("it cannot be read: " + e.getMessage(), true);
        }
    }

    /** A shipped add-on is neither unpacked nor hashed, because it must cost no time until it is used. */
    private static Optional<PluginJar> addOn(Path file) throws NotAPlugin {
        try (JarFile jar = new JarFile(file.toFile(), false)) {
            Attributes manifest = Objects.requireNonNullElseGet(jar.getManifest(), Manifest::new).getMainAttributes();
            return String.valueOf(manifest.getValue(Constants.BUNDLE_SYMBOLICNAME)).startsWith(PluginJar.ADD_ON)
                    ? Optional.of(describe(file, true, Suppliers.memoize(() -> digest(file)), manifest))
                    : Optional.empty();
        } catch (IOException damaged) {
            return Optional.empty(); // the full check names the damage
        }
    }

    private static String digest(Path file) {
        try {
            return sha256(Files.readAllBytes(file));
        } catch (IOException e) {
            return ""; // the installation reads the file again, and reports the error
        }
    }

    private static PluginJar describe(Path file, boolean shipped, Supplier<String> digest, Attributes manifest)
            throws NotAPlugin {
        String plugin = PluginHeaders.header(manifest, HEADER);
        Matcher clause = HEADER_VALUE.matcher(plugin);
        List<PluginKind> kinds = clause.matches() ? PluginKind.labelled(clause.group(1)) : List.of();
        if (kinds.isEmpty()) {
            throw new NotAPlugin("its manifest header " + HEADER + " is '" + plugin
                    + "'; it must be " + PluginKind.labels() + ", then ;name=NAME");
        }
        Version version;
        try {
            version = Version.parseVersion(PluginHeaders.header(manifest, Constants.BUNDLE_VERSION));
        } catch (IllegalArgumentException e) {
            throw new NotAPlugin("its Bundle-Version is invalid: " + e.getMessage());
        }
        return new PluginJar(
                file, shipped, symbolicName(manifest), version, kinds, clause.group(2),
                PluginHeaders.of(manifest, kinds), digest);
    }

    /** The name of a bundle's plugin; for another bundle, its symbolic name. */
    public static String name(Bundle bundle) {
        Matcher clause = HEADER_VALUE.matcher(String.valueOf(bundle.getHeaders("").get(HEADER)));
        return clause.matches() ? clause.group(2) : bundle.getSymbolicName();
    }

    /** Whether this is a bundle name that is safe to use as a file name. */
    public static boolean isSymbolicName(String name) {
        return SYMBOLIC_NAME.matcher(name).matches();
    }

    private static String symbolicName(Attributes manifest) throws NotAPlugin {
        String header = PluginHeaders.header(manifest, Constants.BUNDLE_SYMBOLICNAME);
        int end = header.indexOf(';');
        String name = (end < 0 ? header : header.substring(0, end)).strip();
        if (!isSymbolicName(name)) {
            throw new NotAPlugin("its Bundle-SymbolicName is '" + name
                    + "'; it must be letters, digits, dashes, underscores and dots, and not begin with a dot or a dash");
        }
        return name;
    }

    /** The bytes of a jar that was read before, if they are still the same. */
    public static byte[] again(PluginJar jar) throws NotAPlugin {
        try {
            byte[] bytes = Files.readAllBytes(jar.file());
            if (sha256(bytes).equals(jar.digest())) {
                return bytes;
            }
            throw new NotAPlugin("it changed while it was being installed");
        } catch (IOException e) {
            throw new NotAPlugin("it cannot be read: " + e.getMessage());
        }
    }

    public static String sha256(byte[] bytes) {
        return HexFormat.of().formatHex(Sha256.of(bytes));
    }
}
