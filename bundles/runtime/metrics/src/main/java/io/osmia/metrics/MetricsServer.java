package io.osmia.metrics;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.osmia.text.HostPort;
import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Answers {@code GET /metrics}, and nothing else. */
final class MetricsServer implements AutoCloseable {

    private static final String PATH = "/metrics";
    private static final String PLAIN = "text/plain; charset=utf-8";
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int METHOD_NOT_ALLOWED = 405;

    private final Supplier<MetricSnapshots> metrics;
    private final PrometheusTextFormatWriter format = PrometheusTextFormatWriter.create();
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("metrics-", 0).factory());
    private final HttpServer server;

    /**
     * Starts the server, which listens when the constructor returns.
     *
     * @param metrics called for each request, by several threads
     * @throws IOException if it cannot listen; the message has the address and what to do
     */
    MetricsServer(HostPort address, Supplier<MetricSnapshots> metrics) throws IOException {
        this.metrics = metrics;
        this.server = listen(address);
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
    }

    private static HttpServer listen(HostPort address) throws IOException {
        InetSocketAddress resolved = new InetSocketAddress(address.host(), address.port());
        try {
            if (resolved.isUnresolved()) {
                throw new IOException("unknown host");
            }
            return HttpServer.create(resolved, 0);
        } catch (IOException e) {
            throw new IOException("cannot listen on " + address + ": " + e.getMessage()
                    + "; " + HostPort.remedy(String.valueOf(e.getMessage())) + " with --listen-metrics [HOST]:PORT,"
                    + " and start the node again", e);
        }
    }

    /** The bound address, with the actual port if port 0 was requested. */
    HostPort address() {
        return new HostPort(server.getAddress().getAddress().getHostAddress(), server.getAddress().getPort());
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (!exchange.getRequestURI().getPath().equals(PATH)) {
                send(exchange, NOT_FOUND, PLAIN, text("not found; the metrics are at " + PATH));
            } else if (!exchange.getRequestMethod().equals("GET")) {
                exchange.getResponseHeaders().set("Allow", "GET");
                send(exchange, METHOD_NOT_ALLOWED, PLAIN, text("method not allowed; use GET"));
            } else {
                ByteArrayOutputStream body = new ByteArrayOutputStream();
                format.write(body, metrics.get(), EscapingScheme.DEFAULT);
                send(exchange, OK, format.getContentType(), body.toByteArray());
            }
        }
    }

    private static byte[] text(String line) {
        return (line + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private static void send(HttpExchange exchange, int status, String type, byte[] body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        boolean bodiless = exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(status, bodiless ? -1 : body.length);
        if (!bodiless) {
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
