package io.osmia.network.internal.firewall;

import io.osmia.model.PortList;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Translates the rules of ufw from its files. A jump into its chains would keep ufw from reloading them, and its files have no
 * state in between.
 */
final class Ufw {

    private static final Pattern ENABLED = Pattern.compile("(?im)^ENABLED=\"?yes");
    private static final Pattern ACCEPTS_BY_DEFAULT = Pattern.compile("(?im)^DEFAULT_INPUT_POLICY=\"?ACCEPT");
    private static final Pattern OPTION = Pattern.compile(" (-[psdij]|--[sd]port)s? ([\\w.:,/@+-]+)");

    /** ufw limit refuses the sixth connection of a client within 30 s. */
    private static final String LIMIT = "update @limited { ip saddr limit rate over 12/minute burst 5 packets } drop";

    private static final Map<String, String> VERDICTS = Map.of("ACCEPT", "accept", "ufw-user-limit-accept", "accept",
            "DROP", "drop", "REJECT", "drop", "ufw-user-limit", LIMIT);

    private Ufw() {}

    /** @param root the machine's root folder */
    static Optional<InputRules> read(Path root) throws IOException {
        // The files stay after a removal of the package.
        if (Files.notExists(root.resolve("usr/sbin/ufw")) || !ENABLED.matcher(text(root, "etc/ufw/ufw.conf")).find()) {
            return Optional.empty();
        }
        return Optional.of(translate(text(root, "etc/ufw/user.rules"),
                ACCEPTS_BY_DEFAULT.matcher(text(root, "etc/default/ufw")).find()));
    }

    private static String text(Path root, String file) throws IOException {
        return Files.exists(root.resolve(file)) ? Files.readString(root.resolve(file), StandardCharsets.ISO_8859_1)
                : "";
    }

    static InputRules translate(String userRules, boolean acceptsByDefault) {
        StringBuilder rules = new StringBuilder();
        PortList admitted = new PortList();
        PortList denied = new PortList();
        Stream<String> lines = Stream.concat(userRules.lines().filter(line -> line.startsWith("-A ufw-user-input ")),
                Stream.of(acceptsByDefault ? " -j ACCEPT" : " -j DROP"));
        for (String line : lines.toList()) {
            Map<String, String> options = new HashMap<>();
            OPTION.matcher(line).results().forEach(option -> options.putIfAbsent(option.group(1), option.group(2)));
            options.remove("-p", "all");
            if (!(VERDICTS.get(options.getOrDefault("-j", "")) instanceof String verdict)
                    || !InputRules.PROTOCOLS.contains(options.getOrDefault("-p", "tcp"))) {
                continue; // it only logs or counts, or concerns no port
            }
            rules.append("    ").append(matches(options)).append(verdict).append('\n');
            PortList ports = new PortList();
            InputRules.admit(ports, options.containsKey("-p") ? List.of(options.get("-p")) : InputRules.PROTOCOLS,
                    options.getOrDefault("--dport", "").replace(':', '-'));
            if (verdict.equals("accept")) {
                admitted.addAll(ports.removeAll(denied));
            } else if (verdict.equals("drop") && Set.of("-p", "--dport", "-j").containsAll(options.keySet())) {
                denied.addAll(ports);
            }
        }
        return new InputRules("ufw", """
                  set limited { type ipv4_addr; flags dynamic, timeout; timeout 1m; size 65535; }
                  chain %s {
                %s  }
                """.formatted(InputRules.START, rules), admitted.toString());
    }

    private static String matches(Map<String, String> options) {
        StringBuilder matches = new StringBuilder();
        new TreeMap<>(options).forEach((option, value) -> matches.append(switch (option) {
            case "-p" -> "meta l4proto " + value + " ";
            case "-s" -> "ip saddr " + value + " ";
            case "-d" -> "ip daddr " + value + " ";
            case "-i" -> "iifname \"" + value.replace('+', '*') + "\" ";
            case "--dport", "--sport" -> "th " + option.substring(2) + " { " + value.replace(':', '-') + " } ";
            default -> "";
        }));
        return matches.toString();
    }
}
