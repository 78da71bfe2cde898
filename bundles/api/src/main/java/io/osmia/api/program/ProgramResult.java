package io.osmia.api.program;

/**
 * How a {@link Program} has ended.
 *
 * @param code the exit code; 128 plus the number of a signal that has ended the program
 * @param output the standard output
 * @param errors the standard error
 * @param timedOut whether the program was killed at its time limit; the code is then 137
 */
public record ProgramResult(int code, String output, String errors, boolean timedOut) {

    /** Whether the exit code is 0. */
    public boolean succeeded() {
        return code == 0;
    }
}
