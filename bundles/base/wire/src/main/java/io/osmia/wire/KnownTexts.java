package io.osmia.wire;

import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.TaskStatus;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes refusals and states that come without a code: those of SwarmKit, of plugins and of gRPC itself.
 * No other class searches their texts. A new refusal gets its code where it is made, and no line here.
 */
public final class KnownTexts {

    /** @param form its group, if any, is the object */
    private record Text(RefusalCode code, Pattern form) {

        /** Compiled at the first refusal. The first match counts. */
        static final List<Text> ALL = List.of(
                new Text(RefusalCode.STALE_VERSION, "update out of sequence"),
                new Text(RefusalCode.NAME_TAKEN, "name conflicts with an existing object.*|.*already exists"),
                new Text(RefusalCode.INVALID_NAME, "name must be valid as a DNS name component"),
                new Text(RefusalCode.PORT_IN_USE, "port '\\d+' is already in use by service '([^']+)'.*"),
                new Text(RefusalCode.NETWORK_HAS_TASK, "network \\S+ is in use by task (\\S+)"),
                new Text(RefusalCode.INGRESS_EXISTS, "ingress network \\((\\S+)\\) is already present"),
                new Text(RefusalCode.NOT_ATTACHABLE, "network \\S+ not manually attachable"),
                new Text(RefusalCode.COMPARISON_SIGN, "value '[^<>]*[<>].*' is invalid \\(constraint .*"),
                new Text(RefusalCode.TOO_LITTLE_MEMORY, "invalid memory value .*"),
                new Text(RefusalCode.NO_DRIVER, "plugin \"([^\"]+)\" not found"),
                new Text(RefusalCode.NO_PLUGIN, "plugin [^\" ]+ not found"),
                new Text(RefusalCode.NO_TERMINAL, ".* (?:a|no) terminal.*"),
                new Text(RefusalCode.NO_MEMBER, "can't find manager in raft memberlist"),
                new Text(RefusalCode.LAST_MANAGER, "attempting to demote the last manager of the swarm"),
                new Text(RefusalCode.NODE_NOT_DOWN, ".*is not down and can't be removed"),
                new Text(RefusalCode.CALLER_REMOVED, ".*node (\\S+) was removed from swarm.*"),
                new Text(RefusalCode.WRONG_ROLE, ".*not part of OUs.*"),
                new Text(RefusalCode.NODE_UNKNOWN, "node not found"),
                new Text(RefusalCode.NO_SESSION, "node not registered"),
                new Text(RefusalCode.FOREIGN_TASK, "cannot update a task not assigned this node"),
                new Text(RefusalCode.OUTCOME_UNKNOWN, ".*node lost leader status \\(outcome unknown.*"),
                new Text(RefusalCode.LEADER_CHANGED, ".*node lost leader status.*"),
                new Text(RefusalCode.STORE_STOPPED, ".*the store is stopped.*"),
                new Text(RefusalCode.MANAGERS_FAILED, "raft: .*"),
                new Text(RefusalCode.SECOND_REDIRECT, "more than one redirect to leader from: .*"),
                new Text(RefusalCode.LOGS_INCOMPLETE, "warning: incomplete log stream.*"),
                new Text(RefusalCode.UNKNOWN_METHOD, "(?:Method not found|unknown service|unknown method).*"),
                new Text(RefusalCode.ANSWER_TOO_LARGE, "gRPC message exceeds maximum size.*"));

        Text(RefusalCode code, String form) {
            this(code, Pattern.compile(form, Pattern.DOTALL));
        }
    }

    private KnownTexts() {}

    static RefusalReason refusal(String description) {
        for (Text text : Text.ALL) {
            Matcher found = text.form.matcher(description);
            if (found.matches()) {
                return text.code.about(found.groupCount() == 0 ? "" : found.group(1));
            }
        }
        return RefusalReason.OTHER;
    }

    /** For {@link RefusalCode#NODE_FAILED}. Leaders and agents name a node by its host name or id, not as its spec does. */
    public static boolean namesNode(String description, Node node) {
        return Stream.of(node.getDescription().getHostname(), node.getId())
                .anyMatch(name -> !name.isEmpty() && description.contains("node " + name));
    }

    /** The reasons in the description of {@link RefusalCode#LOGS_INCOMPLETE} (rule 9.1.6). */
    public static List<String> logGaps(String description) {
        return List.of(description.substring(description.lastIndexOf(": ") + 2).split(", "));
    }

    /** Whether an error in a log stream is that of the process executor when lines since a time are requested. */
    public static boolean lacksTimes(String error) {
        return error.contains("its output has no times");
    }

    /** Agents report these errors when nothing has recorded the exit of a workload. */
    static boolean hasUnseenEnd(TaskStatus status) {
        return status.getErr().equals("workload is gone") || status.getErr().startsWith("exit status unknown");
    }
}
