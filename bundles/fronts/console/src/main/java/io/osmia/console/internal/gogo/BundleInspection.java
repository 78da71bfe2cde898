package io.osmia.console.internal.gogo;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleWire;
import org.osgi.framework.wiring.BundleWiring;

/** The lines of {@code inspect}: what a bundle provides or requires in some namespaces, and the bundles at the other end. */
final class BundleInspection {

    /** Felix's name for the service registry, which is no namespace of the resolver. */
    static final String SERVICE = "service";

    private final Predicate<String> namespaces;

    /** @param namespace {@code *} matches any text */
    BundleInspection(String namespace) {
        this.namespaces = Pattern.compile(Arrays.stream(namespace.split("\\*", -1)).map(Pattern::quote)
                .collect(Collectors.joining(".*"))).asMatchPredicate();
    }

    List<String> provided(Bundle bundle) {
        List<String> lines = new ArrayList<>();
        BundleWiring wiring = bundle.adapt(BundleWiring.class);
        if (wiring != null) {
            for (BundleCapability capability : orNone(wiring.getCapabilities(null))) {
                if (namespaces.test(capability.getNamespace())) {
                    lines.add(text(capability));
                    orNone(wiring.getProvidedWires(capability.getNamespace())).stream()
                            .filter(wire -> wire.getCapability().equals(capability))
                            .forEach(wire -> lines.add("   required by " + name(wire.getRequirer().getBundle())));
                }
            }
        }
        if (namespaces.test(SERVICE)) {
            orNone(bundle.getRegisteredServices()).forEach(service -> lines.addAll(details(service)));
        }
        return lines;
    }

    List<String> required(Bundle bundle) {
        List<String> lines = new ArrayList<>();
        BundleWiring wiring = bundle.adapt(BundleWiring.class);
        if (wiring != null) {
            for (BundleWire wire : orNone(wiring.getRequiredWires(null))) {
                if (namespaces.test(wire.getCapability().getNamespace())) {
                    lines.add(text(wire.getCapability()) + " from " + name(wire.getProvider().getBundle()));
                }
            }
        }
        if (namespaces.test(SERVICE)) {
            orNone(bundle.getServicesInUse())
                    .forEach(service -> lines.add(text(service) + " from " + name(service.getBundle())));
        }
        return lines;
    }

    private static List<String> details(ServiceReference<?> service) {
        List<String> lines = new ArrayList<>(List.of(text(service)));
        Arrays.stream(service.getPropertyKeys()).filter(key -> !key.equals(Constants.OBJECTCLASS)).sorted()
                .forEach(key -> lines.add("   " + key + " = " + value(service.getProperty(key))));
        orNone(service.getUsingBundles()).forEach(user -> lines.add("   used by " + name(user)));
        return lines;
    }

    private static String text(ServiceReference<?> service) {
        return SERVICE + "; " + value(service.getProperty(Constants.OBJECTCLASS));
    }

    private static String text(BundleCapability capability) {
        Map<String, Object> attributes = capability.getAttributes();
        Object version = attributes.getOrDefault(Constants.VERSION_ATTRIBUTE,
                attributes.getOrDefault(Constants.BUNDLE_VERSION_ATTRIBUTE, ""));
        return (capability.getNamespace() + "; " + value(attributes.getOrDefault(capability.getNamespace(), attributes))
                + " " + version).strip();
    }

    private static String value(@Nullable Object value) {
        return value instanceof Object[] several
                ? Arrays.stream(several).map(String::valueOf).collect(Collectors.joining(", "))
                : String.valueOf(value);
    }

    static String name(@Nullable Bundle bundle) {
        return bundle == null ? "a bundle that has stopped"
                : bundle.getSymbolicName() + " [" + bundle.getBundleId() + "]";
    }

    private static <T> List<T> orNone(@Nullable List<T> some) {
        return Objects.requireNonNullElse(some, List.of());
    }

    private static <T> List<T> orNone(T @Nullable [] some) {
        return some == null ? List.of() : List.of(some);
    }
}
