package io.osmia.shell.internal.command;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.LookupException;
import io.osmia.shell.ExitCode;
import io.osmia.text.Nearest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Ends a command with an exit code. The message is one line: the problem, the object, and what to do. */
public final class Failure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private static final Pattern REMOVED = Pattern.compile("node (\\S+) was removed from swarm$");

    /** The prefix of a manager's errors about raft; such an error shows that the manager itself is reachable. */
    private static final String OF_MANAGERS = "raft: ";

    private static final String LOST_LEADERSHIP = "raft: failed to process the request: node lost leader status";

    private final int exitCode;

    private Failure(int exitCode, String message) {
        super(message, null, false, false);
        this.exitCode = exitCode;
    }

    public static Failure refused(String message) {
        return new Failure(ExitCode.REFUSED, message);
    }

    public static Failure usage(String message) {
        return new Failure(ExitCode.USAGE, message);
    }

    public static Failure unreachable(String message) {
        return new Failure(ExitCode.UNREACHABLE, message);
    }

    public static Failure timedOut(String message) {
        return new Failure(ExitCode.TIMED_OUT, message);
    }

    public static Failure notUpdated(String message) {
        return new Failure(ExitCode.NOT_UPDATED, message);
    }

    /** Words a failed call for the user, and chooses the exit code. */
    public static Failure of(StatusRuntimeException e) {
        Status status = e.getStatus();
        String text = worded(status);
        if (e instanceof LookupException lookup) {
            return switch (lookup.reason()) {
                case EMPTY -> usage(text);
                case AMBIGUOUS -> refused(text);
                case NOT_FOUND -> refused(text
                        + Nearest.withHint(lookup.suggestion(),
                                "'osmia " + lookup.kind() + " ls' lists them"));
            };
        }
        return switch (status.getCode()) {
            case UNAVAILABLE -> new Failure(
                    ExitCode.UNREACHABLE,
                    text.contains("try again") || answered(status)
                            ? text // the node answered, and said what to do
                            : "the node went away: " + text + "; see whether it still runs, then try again");
            case DEADLINE_EXCEEDED -> new Failure(
                    ExitCode.UNREACHABLE,
                    answered(status) ? text : "the node does not answer in time; look at its log, then try again");
            case UNIMPLEMENTED -> refused(
                    text.startsWith("Method not found") || text.startsWith("unknown ")
                            ? "this node does not offer that: " + text
                            : text);
            case PERMISSION_DENIED -> refused(denied(text));
            default -> refused(Advice.addedTo(text));
        };
    }

    private static boolean answered(Status status) {
        return status.getDescription() != null && status.getDescription().startsWith(OF_MANAGERS);
    }

    /**
     * The description of the status, with SwarmKit's text for a lost leadership replaced by advice. The code UNKNOWN without
     * "outcome unknown" means that the store has discarded the change.
     */
    private static String worded(Status status) {
        String text = status.getDescription() == null ? status.getCode().toString() : status.getDescription();
        if (!text.startsWith(LOST_LEADERSHIP)) {
            return text;
        }
        return status.getCode() == Status.Code.UNKNOWN && !text.contains("outcome unknown")
                ? "this was not carried out: the leader changed, or was too busy; try again"
                : "nobody knows whether this was carried out: the leader changed, or was too busy; look before you try again";
    }

    private static String denied(String text) {
        if (text.contains("not part of OUs")) {
            return "this certificate does not allow that; the socket of a manager does, or a certificate with another role"
                    + " ('osmia cluster certificate')";
        }
        Matcher removed = REMOVED.matcher(text);
        return removed.find()
                ? "the certificate of " + removed.group(1)
                        + " is not accepted any more: it was revoked, or the node removed"
                : Advice.addedTo(text);
    }

    /** As {@link #of}, for a call that creates an object: adds the name and advice where the manager's text lacks them. */
    public static Failure ofCreate(String kind, String name, StatusRuntimeException e) {
        String text = String.valueOf(e.getStatus().getDescription());
        return switch (text) {
            case "name conflicts with an existing object" ->
                refused(kind + " " + name + " already exists; take another name");
            case "name must be valid as a DNS name component" -> refused(text + ": '" + name
                    + "' may only have letters, digits, - and _, and needs a letter or digit at both ends");
            default -> of(e);
        };
    }

    public int exitCode() {
        return exitCode;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
