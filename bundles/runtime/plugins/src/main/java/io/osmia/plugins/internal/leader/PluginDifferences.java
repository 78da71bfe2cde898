package io.osmia.plugins.internal.leader;

import com.google.common.base.Ascii;
import io.osmia.api.notification.Problem;
import io.osmia.model.NodeSoftware;
import io.osmia.plugins.internal.jar.PluginKind;
import io.osmia.store.By;
import io.osmia.store.Feature;
import io.osmia.store.OwnPlugins;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.text.QuotedWords;
import io.osmia.wire.osmia.Plugin;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.osgi.framework.Version;

/** Compares the plugins of the managers with each other, and those of each node with its distribution. */
final class PluginDifferences {

    /** Problem: the managers have different jars of a plugin that the leader runs. */
    private static final String PLUGINS_DIFFER = "plugins-differ";

    /** Problem: an installed jar overrides a newer version that came with Osmia. */
    private static final String PLUGIN_OUTDATED = "plugin-outdated";

    private static final int SHORT_DIGEST = 8;

    private final View view;

    /** The nodes that a command can change. One that is DOWN gets the cluster's plugins when it returns. */
    private final List<Node> nodes;

    /** With those that are DOWN: the leader keeps the tasks that their evaluators have accepted, until they are demoted. */
    private final List<Node> managers;
    private final boolean areAllNodes;

    PluginDifferences(View view) {
        this.view = view;
        List<Node> reporting = view.find(Table.NODES, By.ALL).stream().filter(NodeSoftware::isOsmia)
                .sorted(Comparator.comparing(PluginDifferences::name)).toList();
        this.nodes = reporting.stream().filter(node -> !isDown(node)).toList();
        this.managers = reporting.stream().filter(Feature::mayLead).toList();
        this.areAllNodes = nodes.size() == view.count(Table.NODES);
    }

    private static boolean isDown(Node node) {
        return node.getStatus().getState() == NodeStatus.State.DOWN;
    }

    List<Problem> problems() {
        SortedMap<String, Plugin> byBundle = new TreeMap<>();
        Stream.concat(managers.stream(), nodes.stream()).flatMap(node -> OwnPlugins.of(view, node).stream())
                .forEach(plugin -> byBundle.put(plugin.getSymbolicName(), plugin));
        List<Problem> problems = new ArrayList<>();
        for (Plugin plugin : byBundle.values()) {
            boolean servesOnlyItsNode = plugin.getKind().equals(PluginKind.EXECUTOR.label());
            if (!servesOnlyItsNode && OwnPlugins.differ(view, managers, plugin.getSymbolicName())) {
                problems.add(differing(plugin));
            }
            outdated(plugin).ifPresent(problems::add);
        }
        return problems;
    }

    private Optional<Plugin> on(Node node, Plugin plugin) {
        return OwnPlugins.of(view, node, plugin.getSymbolicName());
    }

    private Problem differing(Plugin plugin) {
        Node source = managers.stream().filter(node -> on(node, plugin).isPresent())
                .max(Comparator.comparing((Node node) -> release(on(node, plugin).orElseThrow().getVersion()))
                        .thenComparing(node -> !isDown(node)))
                .orElseThrow();
        Plugin newest = on(source, plugin).orElseThrow();
        Map<String, List<Node>> byJar =
                managers.stream()
                        .collect(Collectors.groupingBy(node -> jarOn(node, newest), TreeMap::new, Collectors.toList()));
        String jars = byJar.entrySet().stream().map(jar -> jar.getKey() + " on " + names(jar.getValue()))
                .collect(Collectors.joining("; "));
        Problem problem = Problem.warning(PLUGINS_DIFFER, "plugin", "", newest.getName(),
                "The managers have different versions of the plugin, so the next leader may behave differently: " + jars
                        + ".");
        String spreading = spreading(newest);
        if (isDown(source) || spreading.isEmpty()) {
            List<Node> down = managers.stream().filter(PluginDifferences::isDown).toList();
            return problem.next("Start " + names(down) + ", or give the other managers the same jar."
                    + " A demotion would stop the tasks that only its jar accepts.",
                    "osmia plugin ls --all");
        }
        return problem.next("If a node has refused " + newest.getVersion() + ", undo it with '" + undoing(newest)
                + "'. Otherwise run this command on " + name(source) + ".", spreading);
    }

    /** A removal names the nodes that have this jar, since the others may use an older one. */
    private String undoing(Plugin jar) {
        if (jar.getFormerVersion().isEmpty() && jar.getHiddenVersion().isEmpty()) {
            List<Node> holders = nodes.stream().filter(node -> has(node, jar)).toList();
            boolean isOnlyJar = nodes.stream().allMatch(node -> has(node, jar) || on(node, jar).isEmpty());
            return command("remove", isOnlyJar, holders, jar.getName());
        }
        return "osmia plugin rollback --all --version " + jar.getVersion() + " " + QuotedWords.quote(jar.getName());
    }

    private String jarOn(Node node, Plugin newest) {
        Optional<Plugin> own = on(node, newest);
        if (own.isEmpty()) {
            return newest.getHiddenVersion().isEmpty() ? "not installed" : "the shipped version";
        }
        String version = own.get().getVersion();
        boolean hasOtherBuild = managers.stream().flatMap(other -> on(other, newest).stream())
                .anyMatch(jar -> jar.getVersion().equals(version) && !has(node, jar));
        return hasOtherBuild ? version + " (build " + Ascii.truncate(own.get().getDigest(), SHORT_DIGEST, "") + ")"
                : version;
    }

    private boolean has(Node node, Plugin jar) {
        return on(node, jar).filter(own -> own.getDigest().equals(jar.getDigest())).isPresent();
    }

    /** A node refuses to install a plugin that it has, and to update one that it lacks. */
    private String spreading(Plugin jar) {
        Map<String, List<Node>> byVerb = new TreeMap<>();
        for (Node node : nodes) {
            if (!has(node, jar)) {
                boolean lacks = on(node, jar).isEmpty() && jar.getHiddenVersion().isEmpty();
                byVerb.computeIfAbsent(lacks ? "install" : "update", _ -> new ArrayList<>()).add(node);
            }
        }
        List<String> commands = new ArrayList<>();
        byVerb.forEach((verb, targets) -> {
            List<Node> managers = targets.stream().filter(Feature::mayLead).toList();
            if (!managers.isEmpty()) {
                commands.add(command(verb, byVerb.size() == 1, managers, jar.getFile()));
            }
        });
        return String.join(" && ", commands);
    }

    private Optional<Problem> outdated(Plugin plugin) {
        List<Node> hiding = nodes.stream()
                .filter(node -> on(node, plugin).filter(PluginDifferences::hidesNewer).isPresent()).toList();
        if (hiding.isEmpty()) {
            return Optional.empty();
        }
        Plugin old = on(hiding.getFirst(), plugin).orElseThrow();
        String effect = old.getKind().equals(PluginKind.EXECUTOR.label()) ? "no task restarts."
                : "--dry-run shows first whether that would stop tasks.";
        return Optional.of(Problem.warning(PLUGIN_OUTDATED, "plugin", "", old.getName(),
                "Version " + old.getVersion() + " overrides the shipped " + old.getHiddenVersion() + " on "
                        + names(hiding)
                        + ".")
                .next("Remove the installed version to use the shipped one; " + effect,
                        command("remove", hiding.size() == nodes.size(), hiding, old.getName())));
    }

    private static boolean hidesNewer(Plugin plugin) {
        return release(plugin.getHiddenVersion()).compareTo(release(plugin.getVersion())) > 0;
    }

    /** Drops the qualifier, which says nothing about the age. Any text can come from a node. */
    private static Version release(String text) {
        try {
            Version version = Version.parseVersion(text);
            return new Version(version.getMajor(), version.getMinor(), version.getMicro());
        } catch (IllegalArgumentException e) {
            return Version.emptyVersion;
        }
    }

    private String command(String verb, boolean suitsAll, List<Node> targets, String argument) {
        String flags = suitsAll && areAllNodes ? "--all"
                : targets.stream().map(node -> "--node " + QuotedWords.quote(name(node)))
                        .collect(Collectors.joining(" "));
        return "osmia plugin " + verb + " " + flags + " " + QuotedWords.quote(argument);
    }

    private static String names(List<Node> nodes) {
        return nodes.stream().map(PluginDifferences::name).collect(Collectors.joining(", "));
    }

    private static String name(Node node) {
        return node.getDescription().getHostname();
    }
}
