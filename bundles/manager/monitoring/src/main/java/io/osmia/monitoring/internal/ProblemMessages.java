package io.osmia.monitoring.internal;

import com.google.protobuf.Message;
import io.osmia.api.notification.Problem;
import io.osmia.model.Ownership;
import io.osmia.model.ProblemGroup;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.teams.TeamScope;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.Concern;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A problem as a message. Rules and plugins make a {@link Problem}; {@link Concern} is its released name in the protocol and in
 * the store, where it also has a key, a source and an acknowledgement. Only this class converts between them.
 */
public final class ProblemMessages {

    /** The problems that the leader has recorded, by their keys. */
    public static final RecordKind<Concern> STORED =
            new RecordKind<>("osmia.problem", "problems of the cluster", Concern.getDefaultInstance());

    public static final Comparator<Concern> ORDER = Comparator.comparing(Concern::hasAcknowledgement)
            .thenComparing(Concern::getSeverity, Comparator.reverseOrder())
            .thenComparing(Concern::getKind)
            .thenComparing(Concern::getName)
            .thenComparing(Concern::getId)
            .thenComparing(Concern::getCode);

    private ProblemMessages() {}

    /** Without {@code since}. */
    public static Concern of(Problem problem) {
        long hash = UUID.nameUUIDFromBytes(problem.key().getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
        return Concern.newBuilder()
                .setKey(HexFormat.of().toHexDigits(hash, 12))
                .setCode(problem.code())
                .setSeverity(Concern.Severity.valueOf(problem.severity().name()))
                .setKind(problem.kind())
                .setId(Texts.cut(problem.id()))
                .setName(Texts.cut(problem.name()))
                .setReason(Texts.cut(problem.cause()))
                .setNextStep(Texts.cut(problem.nextStep()))
                .setCommand(Texts.cut(problem.command()))
                .setFailedService(Texts.cut(problem.failedService()))
                .build();
    }

    public static Problem toProblem(Concern problem) {
        return new Problem(problem.getCode(),
                problem.getSeverity() == Concern.Severity.CRITICAL ? Problem.Severity.CRITICAL
                        : Problem.Severity.WARNING,
                problem.getKind(), problem.getId(), problem.getName(), problem.getReason(), problem.getNextStep(),
                problem.getCommand(), Times.of(problem.getSince()), problem.getFailedService());
    }

    /** Clients may change resources, so a stored problem can be anything. */
    public static boolean isValid(Concern stored) {
        try {
            toProblem(stored);
            return true;
        } catch (IllegalArgumentException invalid) {
            return false;
        }
    }

    static Map<String, Concern> stored(View view) {
        Map<String, Concern> all = new HashMap<>();
        STORED.keys(view).forEach(key -> all.put(key, STORED.get(view, key)));
        all.values().removeIf(one -> !isValid(one));
        return all;
    }

    /** The problem with the beginning and the acknowledgement of its record. An acknowledged warning covers nothing critical. */
    static Concern withRecord(Concern problem, @Nullable Concern record) {
        if (record == null || !record.hasSince()) {
            return problem;
        }
        Concern.Builder merged = problem.toBuilder().setSince(record.getSince()).clearAcknowledgement();
        boolean acknowledged = record.hasAcknowledgement() && problem.getSeverityValue() <= record.getSeverityValue();
        return (acknowledged ? merged.setAcknowledgement(record.getAcknowledgement()) : merged).build();
    }

    /** A caller with teams sees only the problems of their objects. */
    static List<Concern> within(TeamScope scope, Overview.Round round) {
        return within(scope, round.view(), round.problems());
    }

    static List<Concern> within(TeamScope scope, View view, List<Concern> problems) {
        return problems.stream().filter(problem -> !scope.limited() || Table.ALL.stream().anyMatch(
                table -> table.kind().equals(problem.getKind()) && scope.owns(view, table, problem.getId())))
                .toList();
    }

    /** The stack to which the problem's object belongs; may be empty. */
    public static String stack(View view, Concern problem) {
        if (problem.getKind().equals("stack")) {
            return problem.getName();
        }
        return Table.ALL.stream().filter(table -> table.kind().equals(problem.getKind()))
                .<Message>flatMap(table -> Stream.ofNullable(view.get(table, problem.getId())))
                .map(object -> Ownership.stack(Ownership.annotations(object))).findFirst().orElse("");
    }

    /** The number of causes that need attention. */
    static int unacknowledged(List<Concern> problems) {
        return ProblemGroup.open(problems).size();
    }
}
