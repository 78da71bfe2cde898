package io.osmia.api.executor;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/** Optional interface of an {@link Executor}: runs additional programs in the environment of a running workload. */
@ConsumerType
public interface TaskExec {

    /**
     * Starts a program. The program is ended when the workload ends or the session is closed.
     *
     * @throws ExecutorException permanent, when the workload does not run or the program is missing
     */
    Session exec(TaskHandle handle, ExecRequest request) throws ExecutorException, InterruptedException;

    /**
     * The program to run.
     *
     * @param command program and arguments; not interpreted by a shell
     * @param env additional environment variables, {@code NAME=value} each
     * @param dir working directory; empty for that of the workload
     * @param user user; empty for that of the workload
     * @param tty whether to allocate a terminal; standard output and standard error are then one stream
     * @param stdin whether standard input stays open
     * @param columns width of the terminal; 0 when unknown
     * @param rows height of the terminal; 0 when unknown
     */
    record ExecRequest(
            List<String> command,
            List<String> env,
            String dir,
            String user,
            boolean tty,
            boolean stdin,
            int columns,
            int rows) {

        public ExecRequest {
            command = List.copyOf(command);
            env = List.copyOf(env);
        }
    }

    /**
     * A program that was started. Its streams block, and end when the program ends. A session should outlive {@link Executor#detach},
     * so that a swap does not cut it: the node keeps the plugin's classes until it has closed the session.
     */
    @ConsumerType
    interface Session extends AutoCloseable {

        /** Standard input of the program; closing it signals the end of the input. */
        OutputStream stdin();

        /** Standard output of the program. */
        InputStream stdout();

        /** Standard error of the program; empty when it has a terminal. */
        InputStream stderr();

        /** Tells the program the new size of its terminal; does nothing without a terminal. */
        void resize(int columns, int rows) throws ExecutorException;

        /** Waits until the program has ended. Returns its exit code, 128+n for death by signal n. */
        int await() throws ExecutorException, InterruptedException;

        /** Ends the program if it still runs, and closes the streams. */
        @Override
        void close();
    }
}
