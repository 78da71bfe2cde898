package io.osmia.shell.process;

/** The exit codes of commands. Their comments are the manual's table. */
public final class ExitCode {

    /** Done; for a plan, no change. */
    public static final int DONE = 0;
    /** Refused, or no such object; also tasks that ended for good, incomplete logs, or a failed check. */
    public static final int REFUSED = 1;
    /** An unknown command or flag, a malformed value, or a mistake in a stack file. */
    public static final int USAGE = 2;
    /** The node does not answer; a change may have been made all the same. */
    public static final int UNREACHABLE = 3;
    /** {@code --wait} ran out of time; the cluster keeps trying. */
    public static final int TIMED_OUT = 4;
    /** The update that was waited for paused or was rolled back. */
    public static final int NOT_UPDATED = 5;
    /** The plan has a change, and the cluster would converge. */
    public static final int WOULD_CHANGE = 6;
    /** In the plan, a service would be short of tasks. */
    public static final int WOULD_NOT_CONVERGE = 7;

    private ExitCode() {}
}
