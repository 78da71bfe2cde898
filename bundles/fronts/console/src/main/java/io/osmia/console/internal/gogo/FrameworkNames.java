package io.osmia.console.internal.gogo;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.runtime.ServiceComponentRuntime;

/** Completes the arguments of the commands that show bundles and components. */
record FrameworkNames(BundleContext bundles, ServiceComponentRuntime components) {

    /** @param position of the argument, from 0 */
    List<String> arguments(String command, int position) {
        return switch (command) {
            case "scr:info" -> components.getComponentDescriptionDTOs().stream().map(one -> one.name).sorted().toList();
            case "felix:lb", "felix:headers" -> bundleNames();
            case "felix:inspect" -> switch (position) {
                case 0 -> List.of("capability", "requirement");
                case 1 -> List.of(BundleInspection.SERVICE, "osgi.wiring.package", "osgi.wiring.bundle");
                default -> bundleNames();
            };
            default -> List.of();
        };
    }

    private List<String> bundleNames() {
        return Arrays.stream(bundles.getBundles()).map(Bundle::getSymbolicName).filter(Objects::nonNull).sorted()
                .toList();
    }
}
