package io.osmia.network.internal.kernel;

import io.osmia.network.internal.facts.ResolverRoute;
import io.osmia.wire.swarmkit.ContainerSpec.DNSConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The content of a file in the format of {@code /etc/resolv.conf}. */
public record ResolvConf(List<String> servers, List<String> search, List<String> options) {

    public static final Path MACHINE = Path.of("/etc/resolv.conf");

    /** A file that cannot be read counts as empty, as for the C library. */
    public static ResolvConf read(Path file) {
        List<String> servers = new ArrayList<>();
        List<String> search = List.of();
        List<String> options = new ArrayList<>();
        for (String line : lines(file)) {
            List<String> words = List.of(line.replaceFirst("[#;].*", "").strip().split("\\s+", -1));
            List<String> values = words.subList(1, words.size());
            switch (words.getFirst()) {
                case "nameserver" -> values.stream().limit(1).forEach(servers::add);
                case "search", "domain" -> search = values.stream().filter(domain -> !domain.equals(".")).toList();
                case "options" -> options.addAll(values);
                default -> {
                }
            }
        }
        return new ResolvConf(servers, search, options);
    }

    /** The lines of a file of the machine, in any encoding. */
    public static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return List.of();
        }
    }

    /**
     * The lines of a task's {@code resolv.conf}, derived from this file of the machine. Later options overrule earlier
     * ones; {@code ndots:0} makes programs ask for the name of a service before they append search domains.
     */
    public List<String> forTask(DNSConfig spec) {
        List<String> lines = new ArrayList<>(List.of("nameserver " + ResolverRoute.RESOLVER));
        List<String> domains = spec.getSearchCount() > 0 ? spec.getSearchList() : search;
        if (!domains.isEmpty()) {
            lines.add("search " + String.join(" ", domains));
        }
        // Each option is written once: musl takes its first value, the GNU library its last.
        List<String> chosen = new ArrayList<>();
        Stream.of(options, List.of("ndots:0"), spec.getOptionsList()).flatMap(List::stream).forEach(option -> {
            chosen.removeIf(former -> former.split(":", 2)[0].equals(option.split(":", 2)[0]));
            chosen.add(option);
        });
        lines.add("options " + String.join(" ", chosen));
        return lines;
    }
}
