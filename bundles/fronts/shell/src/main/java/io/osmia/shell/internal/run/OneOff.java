package io.osmia.shell.internal.run;

/** One run of a program: a container or a plain process. */
interface OneOff {

    /** Creates the container or the task on a node. */
    void create() throws Exception;

    /** Runs the program, and returns its exit code. */
    int run() throws Exception;

    /** Stops the program if it still runs, and removes what is not to be kept. Any thread may call this, once. */
    void end();
}
