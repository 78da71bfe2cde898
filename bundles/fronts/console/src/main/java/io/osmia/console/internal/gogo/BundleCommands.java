package io.osmia.console.internal.gogo;

import io.osmia.roles.PluginConfiguration;
import io.osmia.shell.process.ExitCode;
import io.osmia.text.VisibleText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;

/** Shows the bundles of the node. Felix's own bundle of commands is left out: it would install and stop bundles past the plugin installer. */
public final class BundleCommands {

    static final String SCOPE = "felix";
    static final List<String> NAMES = List.of("lb", "headers", "inspect");

    private final BundleContext bundles;
    private final PluginConfiguration configuration;

    BundleCommands(BundleContext bundles, PluginConfiguration configuration) {
        this.bundles = bundles;
        this.configuration = configuration;
    }

    @Descriptor("lists the bundles of the node")
    public String lb(
            @Descriptor("shows symbolic names; the default") @Parameter(names = {"-s",
                "--symbolicname"}, presentValue = "true", absentValue = "false") boolean names,
            @Descriptor("shows locations") @Parameter(names = {"-l", "--location",
                "-u"}, presentValue = "true", absentValue = "false") boolean locations,
            @Descriptor("[TEXT]  only bundles with this text in their names") String[] words) {
        String text = String.join(" ", words);
        if (words.length > 1 || text.startsWith("-")) {
            throw new LineRefusal(ExitCode.USAGE, "'lb' does not take '" + text + "'; see 'help lb'");
        }
        boolean byName = names || !locations;
        List<String> lines = new ArrayList<>(List.of(" ID  State      " + (byName ? "Name" : "Location")));
        for (Bundle bundle : bundles.getBundles()) {
            String name = String.valueOf(bundle.getSymbolicName());
            if (name.toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT))) {
                lines.add("%3d  %-9s  %s".formatted(bundle.getBundleId(), state(bundle),
                        byName ? name + " " + bundle.getVersion() : bundle.getLocation()));
            }
        }
        return visible(lines);
    }

    @Descriptor("prints the manifests of bundles")
    public String headers(@Descriptor("[BUNDLE...]  ids or symbolic names; without them, all") String[] references) {
        List<String> lines = new ArrayList<>();
        for (Bundle bundle : find(List.of(references))) {
            if (references.length != 1) {
                addHeading(lines, BundleInspection.name(bundle));
            }
            var headers = bundle.getHeaders();
            Collections.list(headers.keys()).stream().sorted()
                    .forEach(key -> lines.add(key + " = " + headers.get(key)));
        }
        return visible(lines);
    }

    @Descriptor("shows what bundles provide or require, as in 'inspect cap service 0'")
    public String inspect(@Descriptor("capability|requirement NAMESPACE [BUNDLE...]") String[] words) {
        if (words.length < 2 || !("capability".startsWith(words[0]) || "requirement".startsWith(words[0]))) {
            throw new LineRefusal(ExitCode.USAGE, "write 'inspect capability|requirement NAMESPACE [BUNDLE...]', as in"
                    + " 'inspect cap service 0'; or did you mean 'service inspect' or 'plugin inspect'?");
        }
        boolean provided = "capability".startsWith(words[0]);
        BundleInspection inspection = new BundleInspection(words[1]);
        List<String> lines = new ArrayList<>();
        for (Bundle bundle : find(List.of(words).subList(2, words.length))) {
            addHeading(lines, BundleInspection.name(bundle) + (provided ? " provides:" : " requires:"));
            List<String> found = provided ? inspection.provided(bundle) : inspection.required(bundle);
            // The settings of a plugin are properties of its services.
            found.forEach(line -> lines.add(configuration.withoutSecrets(line)));
            if (found.isEmpty()) {
                lines.add(words[1] + (bundle.getState() == Bundle.INSTALLED ? " [UNRESOLVED]" : " [EMPTY]"));
            }
        }
        return visible(lines);
    }

    private List<Bundle> find(List<String> references) {
        return references.isEmpty() ? List.of(bundles.getBundles()) : references.stream().map(this::find).toList();
    }

    private Bundle find(String reference) {
        return Arrays.stream(bundles.getBundles())
                .filter(bundle -> reference.equals(bundle.getSymbolicName())
                        || reference.equals(Long.toString(bundle.getBundleId())))
                .findFirst()
                .orElseThrow(() -> new LineRefusal(ExitCode.REFUSED,
                        "there is no bundle " + reference + "; 'lb' lists them"));
    }

    private static void addHeading(List<String> lines, String heading) {
        if (!lines.isEmpty()) {
            lines.add("");
        }
        lines.add(heading);
        lines.add("-".repeat(heading.length()));
    }

    static String visible(List<String> lines) {
        return lines.stream().map(VisibleText::line).collect(Collectors.joining("\n"));
    }

    private static String state(Bundle bundle) {
        return switch (bundle.getState()) {
            case Bundle.ACTIVE -> "active";
            case Bundle.RESOLVED -> "resolved";
            case Bundle.STARTING -> "starting";
            case Bundle.STOPPING -> "stopping";
            default -> "installed";
        };
    }
}
