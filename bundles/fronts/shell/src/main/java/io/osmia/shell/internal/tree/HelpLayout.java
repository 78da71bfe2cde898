package io.osmia.shell.internal.tree;

import io.osmia.settings.Setting;
import io.osmia.shell.internal.command.Heading;
import java.lang.reflect.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Help with the flags of a command first, and those that every command has for its connection at the end. */
final class HelpLayout {

    private static final Set<String> CONNECTION =
            Set.of("--socket", "--host", "--context", "--certificates", "--tls", "--linearizable");
    private static final String SECTION = "connection";

    private HelpLayout() {}

    static void applyTo(CommandLine root) {
        Map<String, IHelpSectionRenderer> renderers = new LinkedHashMap<>(root.getHelpSectionMap());
        renderers.put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, HelpLayout::ownFlags);
        renderers.put(SECTION, HelpLayout::connection);
        root.setHelpSectionMap(renderers);
        List<String> keys = new ArrayList<>(root.getHelpSectionKeys());
        keys.add(SECTION);
        root.setHelpSectionKeys(keys);
        root.getCommandSpec().usageMessage().sectionMap()
                .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, HelpLayout::commandsByTopic);
        abbreviate(root);
    }

    private static String commandsByTopic(Help help) {
        Map<String, String> topics = new HashMap<>();
        CommandTree.topics().forEach((topic, entries) -> entries.forEach(entry -> topics.put(entry.name(), topic)));
        StringBuilder text = new StringBuilder();
        Set<String> begun = new HashSet<>();
        // The headings go into picocli's one list, without empty lines: scripts read it up to the first one.
        help.commandList().lines().forEach(line -> {
            String name = line.replaceAll("^  |\\e\\[\\d+m", "").split("[, ]", 2)[0];
            String topic = topics.getOrDefault(name, "Further commands");
            if (!name.isEmpty() && begun.add(topic)) {
                text.append(' ').append(topic).append(":\n");
            }
            text.append(line).append('\n');
        });
        return text.toString();
    }

    private static void abbreviate(CommandLine line) {
        line.getCommandSpec().usageMessage().abbreviateSynopsis(true);
        line.getSubcommands().values().forEach(HelpLayout::abbreviate);
    }

    /** The flags without a heading come first, then the headings in the order of their first flags. */
    private static String ownFlags(Help help) {
        Map<String, List<OptionSpec>> sections = new LinkedHashMap<>();
        sections.put("", new ArrayList<>());
        for (OptionSpec option : of(help, false)) {
            sections.computeIfAbsent(heading(option), _ -> new ArrayList<>()).add(option);
        }
        StringBuilder text = new StringBuilder();
        sections.forEach((heading, flags) -> text.append(heading.isEmpty() ? "" : String.format("%n%s:%n", heading))
                .append(help.optionListExcludingGroups(flags)));
        return text.toString();
    }

    private static String heading(OptionSpec option) {
        if (option.userObject() instanceof Setting<?> setting) {
            return setting.topic();
        }
        if (option.userObject() instanceof String heading) {
            return heading;
        }
        return option.userObject() instanceof Member member
                && member.getDeclaringClass().getAnnotation(Heading.class) instanceof Heading heading
                        ? heading.value()
                        : "";
    }

    private static String connection(Help help) {
        List<OptionSpec> flags = of(help, true);
        return flags.isEmpty() ? "" : String.format("%nConnection:%n") + help.optionListExcludingGroups(flags);
    }

    private static List<OptionSpec> of(Help help, boolean connection) {
        return help.commandSpec().options().stream()
                .filter(option -> CONNECTION.contains(option.longestName()) == connection)
                .toList();
    }
}
