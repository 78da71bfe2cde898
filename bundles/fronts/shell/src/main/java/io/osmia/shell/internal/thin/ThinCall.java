package io.osmia.shell.internal.thin;

import io.grpc.Channel;
import io.osmia.shell.internal.command.CommandContext;
import io.osmia.shell.internal.command.CommandMemory;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.internal.tree.CommandRunner;
import io.osmia.shell.process.Surroundings;
import io.osmia.wire.ClientRole;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** The manager's end of one connection of the thin client. */
public final class ThinCall {

    private static final int BUFFER = 32 << 10;

    private final Channel manager;
    private final Path socket;
    private final DataInputStream from;
    private final DataOutputStream to;
    private final BlockingQueue<Integer> widths = new LinkedBlockingQueue<>();

    public ThinCall(SocketChannel connection, Channel manager, Path socket) {
        this.manager = manager;
        this.socket = socket;
        from = new DataInputStream(new BufferedInputStream(Channels.newInputStream(connection)));
        to = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(connection)));
    }

    /** Runs the command or declines it. The caller closes the connection afterwards. */
    public void serve() throws IOException {
        ThinRequest request = ThinRequest.read(from).orElse(null);
        OptionalInt code = request != null && ShortCommands.isListed(request.words())
                ? run(request)
                : OptionalInt.empty();
        if (code.isPresent()) {
            to.writeByte(Frame.EXIT.ordinal());
            to.writeInt(code.getAsInt());
            to.flush();
        } else {
            send(Frame.DECLINED);
        }
    }

    private OptionalInt run(ThinRequest request) {
        Thread command = Thread.currentThread();
        Thread.ofVirtual().name("thin-client-input").start(() -> readUntilClosed(command));
        PrintStream out = stream(Frame.OUTPUT, request.outputAtTerminal());
        PrintStream err = stream(Frame.ERRORS, request.errorsAtTerminal());
        try (CommandMemory memory = new CommandMemory(ClientRole.OPERATOR)) {
            Surroundings surroundings =
                    Surroundings.inNode(InputStream.nullInputStream(), out, err, request.environment(),
                            memory.counting(manager));
            OptionalInt code = new CommandRunner(surroundings, CommandContext.COMMAND_LINE).runIf(
                    parsed -> ShortCommands.hasNoLocalFlag(parsed) && accept(),
                    socket, request.discovered(), request.words().toArray(String[]::new));
            out.flush();
            err.flush();
            return code;
        }
    }

    private boolean accept() {
        try {
            send(Frame.ACCEPTED);
            return true;
        } catch (IOException clientIsGone) {
            return false;
        }
    }

    /** The connection ends early when the user presses Ctrl-C, which has to end the command. */
    private void readUntilClosed(Thread command) {
        try {
            while (true) {
                widths.add(from.readInt());
            }
        } catch (IOException closed) {
            command.interrupt();
        }
    }

    private PrintStream stream(Frame kind, boolean atTerminal) {
        OutputStream frames = new BufferedOutputStream(new OutputStream() {
            @Override
            public void write(int single) throws IOException {
                write(new byte[] {(byte) single}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int start, int length) throws IOException {
                to.writeByte(kind.ordinal());
                to.writeInt(length);
                to.write(bytes, start, length);
                to.flush();
            }
        }, BUFFER);
        return atTerminal ? new AtTerminal.Screen(frames, false, this::columns)
                : new PrintStream(frames, false, StandardCharsets.UTF_8);
    }

    private int columns() {
        try {
            send(Frame.COLUMNS);
            return widths.take();
        } catch (IOException clientIsGone) {
            return AtTerminal.USUAL_WIDTH;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return AtTerminal.USUAL_WIDTH;
        }
    }

    private void send(Frame frame) throws IOException {
        to.writeByte(frame.ordinal());
        to.flush();
    }
}
