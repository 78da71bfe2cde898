package io.osmia.shell.internal.thin;

/** The kinds of messages from the manager to the thin client. Each starts with its ordinal as a byte; both ends have one version. */
enum Frame {
    /** The manager has not run the command. Comes first, so that all versions agree on it. */
    DECLINED,
    /** The manager runs the command. The client may not repeat it from now on. */
    ACCEPTED,
    /** A length and that many bytes. */
    OUTPUT,
    /** A length and that many bytes. */
    ERRORS,
    /** The client answers with the width of its terminal. */
    COLUMNS,
    /** The exit code. */
    EXIT
}
