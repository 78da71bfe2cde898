package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Ports;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.problems.Operator;
import io.osmia.text.HostPort;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** {@code service forward} behaves as a published port. The first byte of a connection tells the task what to do. */
@LongTest
@Timeout(180)
@ExtendWith({NodeLogs.class, SharedCluster.class})
class ForwardIT {

    private static final int LARGE = 16 << 20;
    private static final String SERVER = """
        import select, socket, struct, sys, threading
        def count(c):
            n = 0
            while piece := c.recv(65536): n += len(piece)
            return n
        def serve(c):
            with c:
                what = c.recv(1) if select.select([c], [], [], 5)[0] else b'e'
                if what == b'e': c.sendall(b'e')
                if what == b'd': c.sendall(bytes(%d))
                if what == b'r':
                    c.sendall(b'half')
                    c.recv(1)
                    c.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack('ii', 1, 0))
                if what in (b'h', b'u'):
                    c.sendall(b'go')
                    if what == b'h': c.shutdown(socket.SHUT_WR)
                    try: print('complete', count(c), flush=True)
                    except ConnectionResetError: print('reset', flush=True)
        server = socket.create_server(('127.0.0.1', int(sys.argv[1])), backlog=1024)
        while True: threading.Thread(target=serve, args=(server.accept()[0],)).start()
        """.formatted(LARGE);

    @TempDir(factory = OnDisk.class)
    static Path dir;

    private static Cluster cluster;
    private static Operator operator;
    private static Process forward;
    private static HostPort local;

    @BeforeAll
    static void start() throws Exception {
        cluster = Cluster.in(dir);
        operator = new Operator(cluster.found("m1"));
        cluster.joinWorker("w1");
        int port = Ports.free();
        operator.runs("service create --name server --constraint node.hostname==w1 --wait --ready tcp://:" + port
                + " osmia/host python3 -c", SERVER, port + "");
        forward = new ProcessBuilder(Distribution.launcher(), "--socket", operator.manager().socket().toString(),
                "service",
                "forward", "server", "0:" + port).redirectError(Redirect.INHERIT).start();
        local = HostPort.parse(forward.inputReader().readLine().split(" ", 2)[0]);
    }

    @AfterAll
    static void stop() {
        if (forward != null) {
            forward.destroy();
        }
        cluster.close();
    }

    @Test
    void anAnswerThatBreaksOffIsAnError() throws IOException {
        try (Socket client = connect('r')) {
            assertThat(client.getInputStream().readNBytes(4)).asString().isEqualTo("half");
            client.getOutputStream().write(0);
            assertThatExceptionOfType(SocketException.class).isThrownBy(client.getInputStream()::read);
        }
    }

    @Test
    void anUploadThatBreaksOffIsAnErrorForTheTask() throws IOException {
        int uploads = 200; // several threads close each connection, in any order
        for (int i = 0; i < uploads; i++) {
            try (Socket client = connect('u')) {
                assertThat(client.getInputStream().readNBytes(2)).hasSize(2);
                client.setSoLinger(true, 0);
            }
        }
        operator.awaits("service logs server", "(?s)^(?>.*?reset){" + uploads + "}");
    }

    @Test
    void anUploadContinuesAfterTheTaskHasClosedItsSide() throws IOException {
        try (Socket client = connect('h')) {
            assertThat(client.getInputStream().readAllBytes()).asString().isEqualTo("go");
            client.getOutputStream().write(new byte[LARGE]);
        }
        operator.awaits("service logs server", "complete " + LARGE);
    }

    /** The server speaks first, as MySQL's does. A client that sends something would repair a dropped handshake by that. */
    @Test
    void aBurstLosesNoConnection() throws Exception {
        Callable<String> greeting = () -> {
            try (Socket client = new Socket(local.host(), local.port())) {
                client.setSoTimeout(60_000);
                return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            }
        };
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<String> answer : clients.invokeAll(Collections.nCopies(300, greeting))) {
                assertThat(answer.get()).isEqualTo("e");
            }
        }
    }

    /** Test nodes have only the first compiler, with which TLS takes minutes for this gigabyte. */
    @Test
    @Timeout(600)
    void pausedDownloadsBreakNoConnection() throws Exception {
        List<Socket> paused = connect('d', 64);
        for (Socket client : paused) {
            assertThat(client.getInputStream().read()).isZero();
        }
        for (Socket client : paused) {
            try (client) {
                assertThat(client.getInputStream().transferTo(OutputStream.nullOutputStream())).isEqualTo(LARGE - 1);
            }
        }
    }

    private static List<Socket> connect(char request, int count) throws IOException {
        List<Socket> clients = new ArrayList<>();
        while (clients.size() < count) {
            clients.add(connect(request));
        }
        return clients;
    }

    private static Socket connect(char request) throws IOException {
        Socket client = new Socket(local.host(), local.port());
        client.setSoTimeout(60_000);
        client.getOutputStream().write(request);
        return client;
    }
}
