package io.osmia.shell;

/** The exit codes of commands. */
public final class ExitCode {

    public static final int DONE = 0;
    /** The node refused the request, or the object does not exist. */
    public static final int REFUSED = 1;
    public static final int USAGE = 2;
    public static final int UNREACHABLE = 3;
    /** {@code --wait} ran out of time. */
    public static final int TIMED_OUT = 4;
    /** The update that was waited for paused or was rolled back. */
    public static final int NOT_UPDATED = 5;
    /** The plan has a change, and the cluster would converge. */
    public static final int WOULD_CHANGE = 6;
    /** In the plan, a service would be short of tasks. */
    public static final int WOULD_NOT_CONVERGE = 7;

    private ExitCode() {}
}
