package io.osmia.console.internal.gogo;

/** Ends a line of Gogo with an error message for the user. */
final class LineRefusal extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final int exitCode;

    LineRefusal(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    int exitCode() {
        return exitCode;
    }
}
