package io.osmia.shell.internal.command;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.LookupException;
import io.osmia.client.text.Amount;
import io.osmia.client.text.MissingCall;
import io.osmia.shell.process.ExitCode;
import io.osmia.text.Nearest;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.RefusalReason;
import java.util.function.Supplier;

/** Ends a command with an exit code. The message is one line: the problem, the object, and what to do. */
public final class Failure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final int exitCode;

    public Failure(int exitCode, String message) {
        super(message, null, false, false);
        this.exitCode = exitCode;
    }

    public static Failure refused(String message) {
        return new Failure(ExitCode.REFUSED, message);
    }

    public static Failure usage(String message) {
        return new Failure(ExitCode.USAGE, message);
    }

    /** Runs a parser of the user's words, whose {@link IllegalArgumentException} is wrong usage. */
    public static <T> T parsing(Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException e) {
            throw usage(String.valueOf(e.getMessage()));
        }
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
        RefusalReason reason = e instanceof LookupException ? RefusalReason.OTHER : RefusalReason.of(e);
        String text = worded(status, reason);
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
                    text.contains("try again") || answered(reason)
                            ? text // the node answered, and said what to do
                            : "the connection to the node was lost: " + text
                                    + "; check that it is still running, then try again");
            case DEADLINE_EXCEEDED -> new Failure(
                    ExitCode.UNREACHABLE,
                    answered(reason) ? text
                            : "the node does not answer in time; check its log"
                                    + " (under systemd: 'journalctl -u osmia'), then try again");
            default -> refused(text);
        };
    }

    /** Whether the refusal shows that the manager itself is reachable. */
    private static boolean answered(RefusalReason reason) {
        return switch (reason.code()) {
            case LEADER_CHANGED, OUTCOME_UNKNOWN, MANAGERS_FAILED -> true;
            default -> false;
        };
    }

    /** The description with advice. The API's own texts are fixed, because programs for SwarmKit compare them. */
    private static String worded(Status status, RefusalReason reason) {
        String text = status.getDescription() == null ? status.getCode().toString() : status.getDescription();
        return switch (reason.code()) {
            // Only the store, whose refusals are UNKNOWN, knows that it has discarded a change.
            case LEADER_CHANGED, OUTCOME_UNKNOWN ->
                reason.code() == RefusalCode.LEADER_CHANGED && status.getCode() == Status.Code.UNKNOWN
                        ? "this was not applied: the leader changed, or was too busy; try again"
                        : "this may or may not have been applied: the leader changed, or was too busy; check the result before you try again";
            case UNKNOWN_METHOD -> String.valueOf(MissingCall.explained(reason.on(status)).getDescription());
            case WRONG_ROLE -> "this certificate does not allow that; use the socket of a manager, or a certificate"
                    + " with another role ('osmia cluster certificate')";
            case CALLER_REMOVED -> "the certificate of " + reason.object()
                    + " is not accepted any more: it was revoked, or the node was removed";
            case STALE_VERSION -> text + ": the object was changed in the meantime; try again";
            case NAME_TAKEN -> text + "; choose another name, or update the existing object";
            case INGRESS_EXISTS -> text + "; 'osmia network rm " + reason.object() + "' removes it";
            case NOT_ATTACHABLE -> text + "; containers can only join a network that was created with --attachable";
            case COMPARISON_SIGN ->
                text + "; write lt, le, gt or ge for <, <=, > or >=, as in 'where==node.labels.cores ge 16'";
            case TOO_LITTLE_MEMORY -> text + "; " + Amount.UNIT_ADVICE;
            case NO_DRIVER ->
                text + "; start it on each manager, with the socket /run/docker/plugins/" + reason.object() + ".sock";
            case NO_PLUGIN -> text + "; 'osmia plugin ls' lists them";
            default -> text;
        };
    }

    /** As {@link #of}, for a call that creates an object: adds the name and advice where the manager's text lacks them. */
    public static Failure ofCreate(String kind, String name, StatusRuntimeException e) {
        String text = String.valueOf(e.getStatus().getDescription());
        return switch (RefusalReason.of(e).code()) {
            // With ALREADY_EXISTS, the text has the name.
            case NAME_TAKEN -> e.getStatus().getCode() == Status.Code.ALREADY_EXISTS ? of(e)
                    : refused(kind + " " + name + " already exists; choose another name");
            case INVALID_NAME -> refused(text + ": '" + name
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
