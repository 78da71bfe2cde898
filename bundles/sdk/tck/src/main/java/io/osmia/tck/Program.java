package io.osmia.tck;

import java.util.ArrayList;
import java.util.List;

/**
 * A program for test workloads: a script for busybox's {@code sh}, its name and its arguments. The command is {@code sh
 * -c TEXT NAME ARGUMENTS}, so an executor that runs nothing real can recognize the program by its name.
 */
record Program(String name, String text, List<String> arguments) {

    private static final String REST = "sleep 100000 & wait";
    private static final String GOES = "trap 'exit 143' TERM; ";

    Program {
        arguments = List.copyOf(arguments);
    }

    List<String> words() {
        List<String> words = new ArrayList<>(List.of("sh", "-c", text, name));
        words.addAll(arguments);
        return words;
    }

    /** Ends at once with this code. */
    static Program exits(int code) {
        return new Program("tck-exits", "exit \"$1\"", List.of(Integer.toString(code)));
    }

    /** Prints "ready" and runs until it is asked to stop. */
    static Program runs() {
        return new Program("tck-runs", GOES + "echo ready; " + REST, List.of());
    }

    /** Prints "ready" and ignores SIGTERM. */
    static Program ignoresTerm() {
        return new Program("tck-ignores-term", "trap '' TERM; echo ready; " + REST, List.of());
    }

    /** Runs for some seconds and ends with this code. */
    static Program runsFor(int seconds, int code) {
        return new Program(
                "tck-runs-for",
                GOES + "sleep \"$1\" & wait $!; exit \"$2\"",
                List.of(Integer.toString(seconds), Integer.toString(code)));
    }

    /**
     * Runs until its health check has created a file in the working directory, then two more seconds, and ends with
     * this code.
     */
    static Program endsOnceChecked(int code) {
        return new Program(
                "tck-ends-once-checked",
                GOES + "while [ ! -e tck-checked ]; do sleep 0.1; done; sleep 2 & wait $!; exit \"$1\"",
                List.of(Integer.toString(code)));
    }

    /** Ends with the exit code of a child process that was killed by this signal. */
    static Program childKilledBy(String signal) {
        return new Program("tck-child-killed-by", "sh -c \"kill -$1 \\$\\$\"; exit $?", List.of(signal));
    }

    /** Allocates memory until it is killed. */
    static Program takesMemory() {
        return new Program("tck-takes-memory", "x=xxxxxxxxxxxxxxxx; while :; do x=$x$x; done", List.of());
    }

    /** Prints "out" to standard output, "err" to standard error, and a line without an end. */
    static Program writesToBoth() {
        return new Program("tck-writes-to-both", "echo out; echo err >&2; printf open", List.of());
    }

    /** Prints this number of numbered lines, at most 1,000 per second. */
    static Program writesLines(int count) {
        return new Program(
                "tck-writes-lines",
                GOES + "i=0; while [ $i -lt $1 ]; do i=$((i+1)); echo \"line $i\"; "
                        + "[ $((i % 20)) -eq 0 ] && sleep 0.02; done; exit 0",
                List.of(Integer.toString(count)));
    }

    /** Prints this number of numbered lines as fast as it can. */
    static Program floods(int count) {
        return new Program(
                "tck-floods",
                "i=0; while [ $i -lt $1 ]; do i=$((i+1)); echo \"line $i\"; done; exit 0",
                List.of(Integer.toString(count)));
    }

    /** Prints one line with this number of letters. */
    static Program writesLongLine(int letters) {
        return new Program(
                "tck-writes-long-line", "head -c \"$1\" /dev/zero | tr '\\0' a; echo",
                List.of(Integer.toString(letters)));
    }

    /** Prints each argument in brackets on a line of its own. */
    static Program writesArguments(String... arguments) {
        return new Program(
                "tck-writes-arguments", "for a in \"$@\"; do printf '[%s]\\n' \"$a\"; done", List.of(arguments));
    }

    /** Prints an environment variable. */
    static Program writesVariable(String name) {
        return new Program("tck-writes-variable", "printenv \"$1\"", List.of(name));
    }

    /** Prints the content of a file. */
    static Program writesFile(String path) {
        return new Program("tck-writes-file", "cat \"$1\"", List.of(path));
    }

    /** Prints "ready", and "got" for each SIGUSR1. */
    static Program answersUsr1() {
        return new Program(
                "tck-answers-usr1",
                GOES + "trap 'echo got' USR1; echo ready; while :; do sleep 100000 & wait; done",
                List.of());
    }

    /**
     * Becomes healthy after some seconds, and stays healthy for some more after the first health check. The check and
     * the program communicate through files in the working directory.
     */
    static Program isWell(int after, int during) {
        return new Program(
                "tck-is-well",
                GOES + "sleep \"$1\" & wait $!; : >tck-well; while [ ! -e tck-checked ]; do sleep 0.1; done;"
                        + " sleep \"$2\" & wait $!; rm tck-well; " + REST,
                List.of(Integer.toString(after), Integer.toString(during)));
    }
}
