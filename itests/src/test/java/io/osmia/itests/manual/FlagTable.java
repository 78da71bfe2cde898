package io.osmia.itests.manual;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The flags of all commands. Commands with the same flags share a row. */
final class FlagTable {

    /** So many commands have these that the page names them once, above the table. */
    private static final List<String> COMMON = List.of("--quiet", "--format", "--filter", "--no-trunc");

    private FlagTable() {}

    static Stream<List<String>> rows(CommandSpec root) {
        Map<String, String> commandsByFlags = new LinkedHashMap<>();
        withSubcommands(root).forEach(command -> commandsByFlags.merge(cell(command),
                "`" + command.qualifiedName().replaceFirst("^osmia ", "") + "`", (others, one) -> others + ", " + one));
        commandsByFlags.remove("");
        return commandsByFlags.entrySet().stream().map(row -> List.of(row.getValue(), row.getKey()));
    }

    private static Stream<CommandSpec> withSubcommands(CommandSpec command) {
        return Stream.concat(Stream.of(command), command.subcommands().values().stream().distinct()
                .map(CommandLine::getCommandSpec).filter(child -> !child.usageMessage().hidden())
                .flatMap(FlagTable::withSubcommands));
    }

    private static String cell(CommandSpec command) {
        List<String> own = flags(command);
        if (!command.qualifiedName().equals("osmia service update")) {
            return String.join(" ", own);
        }
        List<String> ofCreate = flags(command.parent().subcommands().get("create").getCommandSpec());
        String lacking = without(ofCreate, own);
        return "those of `service create`" + (lacking.isEmpty() ? "" : " except " + lacking) + ", and "
                + without(own, ofCreate);
    }

    private static String without(List<String> flags, List<String> others) {
        return flags.stream().filter(flag -> !others.contains(flag)).collect(Collectors.joining(" "));
    }

    private static List<String> flags(CommandSpec command) {
        return command.options().stream().filter(option -> !option.hidden() && !option.inherited())
                .filter(option -> !COMMON.contains(option.longestName())).map(FlagTable::spellings).sorted().toList();
    }

    private static String spellings(OptionSpec option) {
        return Stream.of(option.names()).filter(name -> name.startsWith("--"))
                .collect(Collectors.joining("`/`", "`", "`"));
    }
}
