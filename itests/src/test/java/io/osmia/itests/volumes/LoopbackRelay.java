package io.osmia.itests.volumes;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Offers a port of a test machine's loopback on this one, under the same number. */
final class LoopbackRelay implements AutoCloseable {

    private final ServerSocket listener;
    private final List<Process> clients = new CopyOnWriteArrayList<>();

    /** @param machine the command that runs a program there */
    LoopbackRelay(List<String> machine, int port) throws IOException {
        listener = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
        List<String> command =
                Stream.concat(machine.stream(), Stream.of("busybox", "nc", "127.0.0.1", "" + port)).toList();
        Thread.ofVirtual().start(() -> accept(command));
    }

    private void accept(List<String> command) {
        try {
            while (true) {
                Socket connection = listener.accept();
                Process client = new ProcessBuilder(command).start();
                clients.add(client);
                copy(connection.getInputStream(), client.getOutputStream());
                copy(client.getInputStream(), connection.getOutputStream());
            }
        } catch (IOException closed) {
            // The relay has ended.
        }
    }

    private static void copy(InputStream from, OutputStream to) {
        Thread.ofPlatform().daemon().start(() -> {
            byte[] piece = new byte[8_192];
            try (to) {
                for (int count = from.read(piece); count >= 0; count = from.read(piece)) {
                    to.write(piece, 0, count);
                    to.flush();
                }
            } catch (IOException ended) {
                // The other side sees the end of its connection.
            }
        });
    }

    @Override
    public void close() throws IOException {
        listener.close();
        clients.forEach(Process::destroy);
    }
}
