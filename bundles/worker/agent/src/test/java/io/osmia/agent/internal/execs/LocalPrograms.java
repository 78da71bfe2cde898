package io.osmia.agent.internal.execs;

import io.osmia.agent.internal.task.FakeExecutor;
import io.osmia.agent.internal.task.FakeMachine;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskExec;
import io.osmia.api.executor.TaskHandle;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** An executor that runs exec commands as local processes, for any task. */
final class LocalPrograms extends FakeExecutor implements TaskExec {

    final List<Process> started = new CopyOnWriteArrayList<>();

    LocalPrograms(FakeMachine machine) {
        super(machine, "1");
    }

    @Override
    public Session exec(TaskHandle handle, ExecRequest request) throws ExecutorException {
        if (request.tty()) {
            throw ExecutorException.permanent("there is no terminal");
        }
        try {
            Process process = new ProcessBuilder(request.command()).start();
            started.add(process);
            return new Local(process);
        } catch (IOException e) {
            throw ExecutorException.permanent(String.valueOf(e.getMessage()));
        }
    }

    private record Local(Process process) implements Session {

        @Override
        public OutputStream stdin() {
            return process.getOutputStream();
        }

        @Override
        public InputStream stdout() {
            return process.getInputStream();
        }

        @Override
        public InputStream stderr() {
            return process.getErrorStream();
        }

        @Override
        public void resize(int columns, int rows) throws ExecutorException {
            throw ExecutorException.temporary("the engine is busy");
        }

        @Override
        public int await() throws InterruptedException {
            return process.waitFor();
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }
    }
}
