package io.osmia.shell.internal.task;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.osmia.shell.internal.attach.RawTerminal;
import io.osmia.shell.internal.attach.UserInput;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.osmia.ExecInput;
import io.osmia.wire.osmia.ExecStart;
import io.osmia.wire.osmia.ShellSize;
import io.osmia.wire.osmia.TerminalSize;
import java.io.IOException;
import java.io.OutputStream;

/** A program in the environment of a task, with the input and output of the command. */
public record TaskProgram(NodeConnection session, ExecStart.Builder start) {

    /** Returns the program's exit code. */
    public int run() throws Exception {
        // The context ends the call, and so the program: in a shell of the node the connection outlives the command.
        try (Context.CancellableContext call = Context.current().withCancellation()) {
            return call.call(start.getTty() ? this::runAtTerminal : () -> await(begin()));
        }
    }

    private int runAtTerminal() throws Exception {
        try (RawTerminal terminal = new UserInput(session).terminal()) {
            start.setSize(size(terminal.size()));
            RunningProgram program = begin();
            RawTerminal.onResize(() -> resize(terminal, program));
            return await(program);
        }
    }

    private RunningProgram begin() {
        RunningProgram program = new RunningProgram(session.out(), session.err());
        session.taskExecs().exec(program);
        try {
            program.input().send(ExecInput.newBuilder().setStart(start).build());
        } catch (IOException refusedAtOnce) {
            program.input().gone(); // exitCode() reports the status of the call
        }
        return program;
    }

    private int await(RunningProgram program) throws Exception {
        if (!start.getStdin()) {
            program.input().complete();
            return program.exitCode();
        }
        return new UserInput(session).passTo(new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value});
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                program.input()
                        .send(ExecInput.newBuilder().setStdin(ByteString.copyFrom(bytes, offset, length)).build());
            }

            @Override
            public void close() {
                program.input().complete();
            }
        }, program::exitCode);
    }

    private static void resize(RawTerminal terminal, RunningProgram program) {
        try {
            program.input().send(ExecInput.newBuilder().setSize(size(terminal.size())).build());
        } catch (IOException e) {
            program.input().gone();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static TerminalSize size(ShellSize size) {
        return TerminalSize.newBuilder().setColumns(size.getColumns()).setRows(size.getRows()).build();
    }
}
