package io.osmia.shell.internal.team;

import io.osmia.client.text.Amount;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.text.Words;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.SetTeamRequest;
import io.osmia.wire.osmia.Team;
import io.osmia.wire.osmia.TeamStatus;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates or changes a team. */
@Command(footer = {"", "As in:", "  osmia team create shop --stacks 'shop*' --cpu 8 --memory 16g",
    "  osmia cluster certificate ci ./ci --role deployer --team shop"})
final class TeamSet extends SessionCommand {

    private static final Pattern PORTS = Pattern.compile("([0-9]{1,5})(?:-([0-9]{1,5}))?");

    private final boolean creates;

    @Parameters(paramLabel = "TEAM", description = "Name of the team.")
    private String name = "";

    @Option(names = "--stacks", paramLabel = "PATTERN", split = ",", description = "The team's stacks; a name may end with *. Default: the team's name.")
    private @Nullable List<String> stacks;

    @Option(names = "--hosts", paramLabel = "PATTERN", split = ",", description = "Host names for the team's routes, such as *.shop.example.org.")
    private @Nullable List<String> hosts;

    @Option(names = "--folders", paramLabel = "DIR", split = ",", description = "Folders of the nodes that the team may mount.")
    private @Nullable List<String> folders;

    @Option(names = "--ports", paramLabel = "PORTS", split = ",", description = "Ports that the team may publish, such as 8000-8099.")
    private @Nullable List<String> ports;

    @Option(names = "--networks", paramLabel = "NAME", split = ",", description = "Networks of others that the team may join.")
    private @Nullable List<String> networks;

    @Option(names = "--secrets", paramLabel = "NAME", split = ",", description = "Secrets outside of its stacks that the team may use.")
    private @Nullable List<String> secrets;

    @Option(names = "--configs", paramLabel = "NAME", split = ",", description = "Configs outside of its stacks that the team may use.")
    private @Nullable List<String> configs;

    @Option(names = "--cpu", paramLabel = "CORES", description = "Quota of CPUs. 0: no limit.")
    private @Nullable String cpu;

    @Option(names = "--memory", paramLabel = "SIZE", description = "Quota of memory. 0: no limit.")
    private @Nullable String memory;

    @Option(names = "--tasks", paramLabel = "N", description = "Quota of tasks. 0: no limit.")
    private @Nullable Long tasks;

    @Option(names = "--max-priority", paramLabel = "N", description = "Highest priority of the team's services. Default: 0.")
    private @Nullable Integer maxPriority;

    TeamSet(NodeConnection session, boolean creates) {
        super(session);
        this.creates = creates;
    }

    @Override
    protected void run() {
        TeamStatus stored =
                creates ? TeamStatus.newBuilder().setTeam(Team.newBuilder().setName(name).addStacks(name)).build()
                        : TeamCommands.named(session, name);
        Team.Builder team = stored.getTeam().toBuilder();
        given(stacks, Function.identity()).ifPresent(all -> team.clearStacks().addAllStacks(all));
        given(hosts, host -> host.toLowerCase(Locale.ROOT)).ifPresent(all -> team.clearHosts().addAllHosts(all));
        given(folders, folder -> folder.replaceFirst("(?<=.)/$", ""))
                .ifPresent(all -> team.clearFolders().addAllFolders(all));
        given(ports, TeamSet::range).ifPresent(all -> team.clearPorts().addAllPorts(all));
        given(networks, Function.identity()).ifPresent(all -> team.clearNetworks().addAllNetworks(all));
        given(secrets, Function.identity()).ifPresent(all -> team.clearSecrets().addAllSecrets(all));
        given(configs, Function.identity()).ifPresent(all -> team.clearConfigs().addAllConfigs(all));
        amount("--cpu", cpu, Amount::nanoCpus).ifPresent(team.getQuotaBuilder()::setNanoCpus);
        amount("--memory", memory, Amount::bytes).ifPresent(team.getQuotaBuilder()::setMemoryBytes);
        Optional.ofNullable(tasks).ifPresent(team.getQuotaBuilder()::setTasks);
        Optional.ofNullable(maxPriority).ifPresent(team::setMaxPriority);
        TeamStatus now = session.teams()
                .setTeam(SetTeamRequest.newBuilder().setTeam(team).setVersion(stored.getVersion()).build());
        List<String> gained =
                now.getStacksList().stream().filter(stack -> !stored.getStacksList().contains(stack)).toList();
        if (!gained.isEmpty()) {
            Words.print(session.err(), "", VisibleText.line("osmia: the team now owns the existing stacks "
                    + String.join(", ", gained) + ", including all privileges of their tasks"));
        }
        reportShared("secret", team.getSecretsList(), now.getTeam().getSecretsList(), now);
        reportShared("config", team.getConfigsList(), now.getTeam().getConfigsList(), now);
        reportShared("network", team.getNetworksList(), now.getTeam().getNetworksList(), now);
        session.out().println(name);
    }

    private void reportShared(String kind, List<String> asked, List<String> shared, TeamStatus now) {
        shared.stream().filter(one -> !asked.contains(one)).forEach(one -> Words.print(session.err(), "",
                VisibleText.line("osmia: the team may use the " + kind + " " + one + ", which only its stacks use")));
        List<String> missing = now.getUnsharedList().stream().filter(one -> one.startsWith(kind + " "))
                .map(one -> one.substring(kind.length() + 1)).toList();
        if (!missing.isEmpty()) {
            Warning.print(session, "the team's deployers cannot deploy with the " + kind + " "
                    + String.join(", ", missing)
                    + "; to share it, run 'osmia team update " + name + " --" + kind + "s "
                    + Stream.concat(shared.stream(), missing.stream()).collect(Collectors.joining(",")) + "'");
        }
    }

    private static <T> Optional<List<T>> given(@Nullable List<String> words, Function<String, T> parser) {
        return Optional.ofNullable(words).map(
                all -> all.stream().map(String::strip).filter(word -> !word.isEmpty()).map(parser).distinct().toList());
    }

    private static Optional<Long> amount(String flag, @Nullable String text, Function<String, Long> parser) {
        try {
            return Optional.ofNullable(text).map(parser);
        } catch (IllegalArgumentException e) {
            throw Failure.usage(flag + ": " + e.getMessage());
        }
    }

    private static Team.PortRange range(String text) {
        Matcher range = PORTS.matcher(text);
        if (!range.matches()) {
            throw Failure.usage("--ports: '" + text + "' is neither a port nor a range such as 8000-8099");
        }
        return Team.PortRange.newBuilder().setFirst(Integer.parseInt(range.group(1)))
                .setLast(Integer.parseInt(Objects.requireNonNullElse(range.group(2), range.group(1)))).build();
    }
}
