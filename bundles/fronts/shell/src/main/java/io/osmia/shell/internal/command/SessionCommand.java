package io.osmia.shell.internal.command;

import io.osmia.shell.process.ExitCode;
import java.util.concurrent.Callable;

/** A command that calls a node. It fails by throwing an exception, and succeeds by returning. */
public abstract class SessionCommand implements Callable<Integer> {

    protected final NodeConnection session;
    private int exitCode = ExitCode.DONE;

    protected SessionCommand(NodeConnection session) {
        this.session = session;
    }

    protected abstract void run() throws Exception;

    /** For a command whose exit code is a result and no error. */
    protected final void exitWith(int code) {
        exitCode = code;
    }

    @Override
    public final Integer call() throws Exception {
        run();
        return exitCode;
    }
}
