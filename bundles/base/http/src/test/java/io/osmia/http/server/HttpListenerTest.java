package io.osmia.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import io.grpc.Channel;
import io.osmia.http.HttpException;
import io.osmia.http.HttpExchange;
import io.osmia.transport.memory.MemoryBudget;
import io.osmia.transport.memory.MemoryLease;
import io.osmia.transport.memory.MemoryShare;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class HttpListenerTest {

    private static final String LAST = " HTTP/1.1\r\nConnection: close\r\n\r\n";

    @TempDir
    Path folder;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private volatile Duration linger = Duration.ofMinutes(1);

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable one : opened) {
            one.close();
        }
    }

    @Test
    void oneConnectionCarriesSeveralRequestsAndHeadHasNoBody() throws IOException {
        serve(exchange -> exchange.respond(
                200, "text/plain", (exchange.path() + exchange.query() + "\n").getBytes(UTF_8)));

        String answers = ask("HEAD /head HTTP/1.1\r\n\r\n"
                + "POST /unread HTTP/1.1\r\nContent-Length: 3\r\n\r\nabc"
                + "GET /a%20b?x=1+2;3" + LAST);

        assertThat(answers.lines().filter(line -> line.startsWith("/"))).containsExactly("/unread{}",
                "/a b{x=[1 2;3]}");
        assertThat(answers.lines().filter("HTTP/1.1 200 OK"::equals)).hasSize(3);
    }

    @Test
    void aRequestThatArrivesWithItsConnectionIsNotLost() throws IOException {
        serve(exchange -> exchange.respond(204));

        for (int i = 0; i < 500; i++) {
            assertThat(ask("GET /" + LAST)).contains(" 204 ");
        }
    }

    @Test
    void aChunkedBodyIsReadAndAStreamEndsWhenTheFrontReturns() throws IOException {
        serve(exchange -> exchange.stream(200, "text/plain").write(exchange.readBody()));

        assertThat(ask("POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\nConnection: close\r\n\r\n"
                + "2\r\nab\r\n1\r\nc\r\n0\r\n\r\n")).endsWith("\r\n\r\n3\r\nabc\r\n0\r\n\r\n");
    }

    @Test
    void aStreamThatFailsHasNoLastChunk() throws IOException {
        serve(exchange -> {
            try (OutputStream out = exchange.stream(200, "text/plain")) {
                out.write('x');
                throw new HttpException(500, "too late");
            }
        });

        assertThat(ask("GET / HTTP/1.1\r\n\r\n")).endsWith("\r\n\r\n1\r\nx\r\n");
    }

    @Test
    void badRequestsAreRefusedWithTheirCause() throws IOException {
        serve(exchange -> exchange.respond(200, "text/plain", exchange.readBody()));

        assertThat(ask("not http\r\n\r\n")).contains(" 400 ", "{\"message\":\"the request is not valid HTTP/1.1\"}");
        assertThat(ask("GET /%zz" + LAST)).contains(" 400 ", "invalid % escape");
        assertThat(ask("GET / HTTP/1.1\r\nX: " + "x".repeat(HttpConnection.LARGEST_HEADERS) + "\r\n"))
                .contains(" 431 ", "65536 bytes");
        assertThat(ask("POST / HTTP/1.1\r\nConnection: close\r\nContent-Length: " + (HttpExchange.LARGEST_BODY + 1)
                + "\r\n\r\n")).contains(" 413 ", "4194304 bytes");
    }

    @Test
    void aBodyThatIsCutOffIsRefused() throws IOException {
        serve(exchange -> exchange.respond(200, "text/plain", exchange.readBody()));

        SocketChannel client = send("POST / HTTP/1.1\r\nContent-Length: 9\r\n\r\nabc").shutdownOutput();

        assertThat(Channels.newInputStream(client)).asString(UTF_8).contains(" 400 ", "ends before its body");
    }

    @Test
    void anUpgradedConnectionIsAnsweredAfterItsInputHasEnded() throws IOException {
        serve(exchange -> {
            InputStream in = exchange.rawInput();
            OutputStream out = exchange.rawOutput();
            out.write('>');
            out.write(in.readAllBytes());
        });

        SocketChannel client = send("POST / HTTP/1.1\r\nUpgrade: tcp\r\n\r\n");
        assertThat(Channels.newInputStream(client).read()).isEqualTo('>');
        Channels.newOutputStream(client).write("not http".getBytes(UTF_8));

        assertThat(Channels.newInputStream(client.shutdownOutput())).hasContent("not http");
    }

    @Test
    void theFrontIsInterruptedWhenTheClientDisconnects() throws Exception {
        linger = Duration.ZERO;
        CountDownLatch interrupted = new CountDownLatch(1);
        serve(exchange -> {
            exchange.stream(200, "text/plain");
            try {
                new CountDownLatch(1).await();
            } finally {
                interrupted.countDown();
            }
        });

        try (SocketChannel client = send("GET / HTTP/1.1\r\n\r\n")) {
            assertThat(Channels.newInputStream(client).read()).isEqualTo('H');
        }

        interrupted.await();
    }

    @Test
    void aClientThatDoesNotReadBlocksTheFront() throws IOException {
        int blocks = 2_000;
        AtomicInteger written = new AtomicInteger();
        CompletableFuture<Thread> writer = new CompletableFuture<>();
        serve(exchange -> {
            OutputStream out = exchange.stream(200, "text/plain");
            writer.complete(Thread.currentThread());
            while (written.incrementAndGet() < blocks) {
                out.write(new byte[32 << 10]);
            }
        });

        SocketChannel client = send("GET /" + LAST);
        await().forever().until(() -> writer.join().getState() == Thread.State.WAITING);

        assertThat(written).hasValueLessThan(100);
        assertThat(Channels.newInputStream(client).transferTo(OutputStream.nullOutputStream()))
                .isGreaterThan((blocks - 1) * (32L << 10));
    }

    @Test
    void aLargeAnswerWaitsForRoomInTheBudget() throws IOException {
        CompletableFuture<Thread> writer = new CompletableFuture<>();
        serve(exchange -> {
            writer.complete(Thread.currentThread());
            exchange.respond(200, "text/plain", new byte[2 * MemoryBudget.SMALL]);
        });
        SocketChannel client;
        try (MemoryLease others = MemoryBudget.PROCESS.lease(MemoryShare.OPERATORS)) {
            others.await(MemoryBudget.PROCESS.capacity() - MemoryBudget.SMALL);
            client = send("GET /" + LAST);
            await().forever()
                    .until(() -> writer.join().getState() == Thread.State.TIMED_WAITING || !writer.join().isAlive());
        }

        assertThat(Channels.newInputStream(client)).asString(UTF_8).startsWith("HTTP/1.1 200 ");
    }

    @Test
    void connectionsBeyondTheLimitAreRefused() throws IOException {
        serve(exchange -> exchange.respond(204));
        for (int i = 0; i < HttpConnections.MOST; i++) {
            send("");
        }

        assertThat(ask("GET / HTTP/1.1\r\n\r\n")).contains(" 503 ", "1024 open connections");
    }

    private interface Handler {
        void handle(Exchange exchange) throws IOException, InterruptedException;
    }

    private UnixDomainSocketAddress address() {
        return UnixDomainSocketAddress.of(folder.resolve("s"));
    }

    private void serve(Handler front) throws IOException {
        opened.add(HttpListener.start(ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address()), null,
                new SocketHandler() {
                    @Override
                    public void handle(Exchange exchange) throws IOException, InterruptedException {
                        front.handle(exchange);
                    }

                    @Override
                    public Optional<Channel> openApi(Peer peer) {
                        return Optional.empty();
                    }

                    @Override
                    public Duration linger() {
                        return linger;
                    }
                }));
    }

    private SocketChannel send(String request) throws IOException {
        SocketChannel client = SocketChannel.open(address());
        opened.add(client);
        Channels.newOutputStream(client).write(request.getBytes(UTF_8));
        return client;
    }

    private String ask(String request) throws IOException {
        return new String(Channels.newInputStream(send(request)).readAllBytes(), UTF_8);
    }
}
