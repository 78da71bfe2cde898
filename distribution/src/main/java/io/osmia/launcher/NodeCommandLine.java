package io.osmia.launcher;

import io.osmia.embed.flags.FlagRules;
import io.osmia.embed.flags.UsageException;
import io.osmia.settings.node.NodeSetting;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The parsed command line of {@code osmia node}.
 *
 * @param help whether only help was requested
 * @param values the given values by flag; {@code true} for flags without argument
 */
record NodeCommandLine(boolean help, Map<NodeSetting, String> values) {

    /** Flags of SwarmKit's {@code swarmd} that Osmia does not support yet. */
    private static final List<String> LATER = List.of(
            "--engine-addr",
            "--listen-debug",
            "--heartbeat-tick",
            "--election-tick",
            "--external-ca");

    /** The short flags of {@code swarmd}. */
    private static final Map<String, String> SHORT = Map.of("-d", "--state-dir", "-l", "--log-level");

    /** Parses the arguments only; {@link #complete} validates the values. */
    static NodeCommandLine read(List<String> args) throws UsageException {
        Map<NodeSetting, String> values = new EnumMap<>(NodeSetting.class);
        return new NodeCommandLine(words(args, values), values);
    }

    /**
     * Adds secrets from files and from the environment, and validates all values.
     *
     * @param joined whether the state directory already belongs to a node. Its join token is then no longer needed, and
     *     may be outdated or missing
     */
    NodeCommandLine complete(Map<String, String> env, boolean joined) throws UsageException {
        if (help) {
            return this;
        }
        Map<NodeSetting, String> all = new EnumMap<>(NodeSetting.class);
        all.putAll(values);
        Map<String, String> secrets = new TreeMap<>(env);
        if (joined) {
            try {
                return complete(env, false); // a valid token tells whether the flags mean another cluster
            } catch (UsageException perhapsOfTheToken) {
                all.remove(NodeSetting.JOIN_TOKEN);
                secrets.remove(NodeSetting.JOIN_TOKEN.variable());
            }
        }
        SecretFlags.complete(all, secrets);
        FlagRules.checkAll(all);
        return new NodeCommandLine(false, all);
    }

    /** Adds the arguments to the values; returns whether help was requested. */
    private static boolean words(List<String> args, Map<NodeSetting, String> values) throws UsageException {
        boolean help = args.isEmpty();
        for (int i = 0; i < args.size(); i++) {
            String arg = args.get(i);
            if (arg.equals("--help") || arg.equals("-h")) {
                help = true;
                continue;
            }
            int equals = arg.startsWith("--") ? arg.indexOf('=') : -1;
            String name = equals < 0 ? arg : arg.substring(0, equals);
            NodeSetting flag = known(name);
            String value;
            if (!flag.takesArgument()) {
                value = equals < 0 ? "true" : arg.substring(equals + 1);
                FlagRules.check(flag, value);
            } else if (equals >= 0) {
                value = arg.substring(equals + 1);
            } else if (i + 1 < args.size()) {
                value = args.get(++i);
            } else {
                throw new UsageException(flag.flag() + " needs a value");
            }
            values.put(flag, value);
        }
        return help;
    }

    private static NodeSetting known(String name) throws UsageException {
        if (LATER.contains(name)) {
            throw new UsageException(name + " is not supported yet");
        }
        return FlagRules.named(SHORT.getOrDefault(name, name));
    }

    /** The state directory: the given one; else /var/lib/osmia for root; else a folder below XDG_STATE_HOME. */
    Path stateDir(Map<String, String> env, String user, String home) {
        String given = values.get(NodeSetting.STATE_DIR);
        if (given != null) {
            return Path.of(given).toAbsolutePath().normalize();
        }
        if (user.equals("root")) {
            return Path.of("/var/lib/osmia");
        }
        String xdg = env.getOrDefault("XDG_STATE_HOME", "");
        // Uses HOME, like the commands that look for the directory; Java takes user.home from the user database
        // instead.
        Path base = xdg.isEmpty() ? Path.of(env.getOrDefault("HOME", home), ".local", "state") : Path.of(xdg);
        return base.resolve("osmia").toAbsolutePath().normalize();
    }
}
