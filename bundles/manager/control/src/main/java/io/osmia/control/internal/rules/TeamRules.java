package io.osmia.control.internal.rules;

import com.google.protobuf.Message;
import io.osmia.control.Refusal;
import io.osmia.model.Ownership;
import io.osmia.settings.Priority;
import io.osmia.store.Teams;
import io.osmia.store.View;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.osmia.Team;
import io.osmia.wire.osmia.TeamResources;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Service;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;

/** Checks of teams. */
public final class TeamRules {

    public static final int MOST_ENTRIES = 100;
    private static final String PAYLOAD = "[A-Za-z0-9][\\w.-]{0,254}";
    private static final int HIGHEST_PORT = 65_535;

    private TeamRules() {}

    public static Optional<Refusal> check(Team team) {
        TeamResources quota = team.getQuota();
        return Refusal.first(
                () -> each(List.of(team.getName()), "[a-z0-9][a-z0-9_-]{0,31}",
                        "name of a team; use at most 32 lower-case letters, digits, - and _"),
                () -> Refusal.when(team.getStacksCount() == 0, "team " + team.getName() + " needs at least one stack"),
                () -> each(team.getStacksList(), "[A-Za-z0-9][\\w.-]{0,62}\\*?",
                        "pattern of stacks; give a name, which may end with *"),
                () -> each(team.getHostsList(), "(?=.{1,253}$)(\\*\\.)?[a-z0-9-]+(\\.[a-z0-9-]+)*",
                        "pattern of hosts; give a name in lower case, which may begin with *."),
                () -> each(team.getFoldersList(), "(?=.{1,255}$)(/(?!\\.\\.?(/|$))[^/\\p{Cntrl}]+)+",
                        "folder for a team; give an absolute path below /, without . and .."),
                () -> each(team.getNetworksList(), "(?!(host|bridge)$)[A-Za-z0-9][\\w.-]{0,127}",
                        "name of an overlay network"),
                () -> each(team.getSecretsList(), PAYLOAD, "name of a secret"),
                () -> each(team.getConfigsList(), PAYLOAD, "name of a config"),
                () -> Refusal.when(
                        team.getPortsCount() > MOST_ENTRIES || team.getPortsList().stream()
                                .anyMatch(ports -> ports.getFirst() < 1 || ports.getFirst() > ports.getLast()
                                        || ports.getLast() > HIGHEST_PORT),
                        "a team has at most " + MOST_ENTRIES + " ranges of ports, each ascending between 1 and "
                                + HIGHEST_PORT),
                () -> Refusal.when(team.getMaxPriority() < 0 || team.getMaxPriority() > Priority.HIGHEST,
                        "the highest priority of a team is from 0 to " + Priority.HIGHEST),
                () -> Refusal.when(quota.getNanoCpus() < 0 || quota.getMemoryBytes() < 0 || quota.getTasks() < 0,
                        "a quota cannot be negative; 0 means no limit"));
    }

    private static Optional<Refusal> each(List<String> values, String form, String what) {
        return Refusal.when(values.size() > MOST_ENTRIES, "a list of a team has at most " + MOST_ENTRIES + " entries")
                .or(() -> values.stream().filter(value -> !value.matches(form)).findFirst()
                        .map(value -> Refusal.invalid("'" + value + "' is no " + what)));
    }

    /** In a common folder, one team could plant a link to {@code /} on the way to a mount of the other. */
    public static Optional<Refusal> overlap(Team team, Team other) {
        return overlap("stacks", team.getStacksList(), other.getStacksList(), Function.identity(),
                (a, b) -> prefix(a).startsWith(prefix(b)))
                .or(() -> overlap("hosts", team.getHostsList(), other.getHostsList(), Function.identity(),
                        (a, b) -> Ownership.ownsHost(Team.newBuilder().addHosts(a).build(), b)))
                .or(() -> overlap("folders", team.getFoldersList(), other.getFoldersList(), Function.identity(),
                        (a, b) -> (a + "/").startsWith(b + "/")))
                .or(() -> overlap("ports", team.getPortsList(), other.getPortsList(),
                        ports -> ports.getFirst() + "-" + ports.getLast(),
                        (a, b) -> a.getFirst() <= b.getFirst() && b.getFirst() <= a.getLast()))
                .map(text -> Refusal.precondition(text + " of team " + other.getName() + "; narrow one of the two"));
    }

    private static <T> Optional<String> overlap(String what, List<T> own, List<T> others, Function<T, String> text,
            BiPredicate<T, T> reaches) {
        return own.stream().flatMap(a -> others.stream().filter(b -> reaches.test(a, b) || reaches.test(b, a))
                .map(b -> "the " + what + " '" + text.apply(a) + "' overlap '" + text.apply(b) + "'")).findFirst();
    }

    /** The store compares names without case. */
    private static String prefix(String stackPattern) {
        return Ownership.namePrefix(stackPattern).toLowerCase(Locale.ROOT);
    }

    /** A service that has a higher priority than its team allows keeps it, so that it can still be scaled and updated. */
    public static Optional<Refusal> priority(View view, Service former, Service changed) {
        int priority = Priority.of(changed);
        Annotations about = changed.getSpec().getAnnotations();
        if (priority <= Priority.of(former) || Ownership.stack(about).isEmpty()) {
            return Optional.empty();
        }
        return Teams.owning(view, Ownership.stack(about)).filter(team -> priority > team.getMaxPriority())
                .map(team -> Refusal
                        .precondition("service " + about.getName() + " asks for the priority " + priority
                                + ", and team " + team.getName()
                                + " has at most " + team.getMaxPriority()
                                + "; an operator can raise it with 'osmia team update " + team.getName()
                                + " --max-priority " + priority + "'")
                        .because(RefusalCode.OVER_QUOTA, team.getName()));
    }

    /** No update moves an object into or out of a team's stack, since its tasks and its history would stay behind. */
    public static Optional<Refusal> changeOfStack(View view, String kind, Message stored, Message changed) {
        String before = Ownership.stack(Ownership.annotations(stored));
        String after = Ownership.stack(Ownership.annotations(changed));
        return before.equals(after) ? Optional.empty()
                : Teams.owning(view, before).or(() -> Teams.owning(view, after))
                        .map(team -> Refusal.invalid("the label " + Ownership.STACK_LABEL + " of " + kind + " "
                                + Ownership.annotations(stored).getName()
                                + " cannot change, because it decides what belongs to team " + team.getName()
                                + "; create the " + kind + " again in the other stack"));
    }
}
