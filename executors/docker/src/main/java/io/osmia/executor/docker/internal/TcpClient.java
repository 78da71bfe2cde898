package io.osmia.executor.docker.internal;

import com.github.dockerjava.core.LocalDirectorySSLConfig;
import com.github.dockerjava.transport.DockerHttpClient;
import com.github.dockerjava.zerodep.shaded.org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import com.github.dockerjava.zerodep.shaded.org.apache.hc.client5.http.config.ConnectionConfig;
import com.github.dockerjava.zerodep.shaded.org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import com.github.dockerjava.zerodep.shaded.org.apache.hc.client5.http.impl.classic.HttpClients;
import com.github.dockerjava.zerodep.shaded.org.apache.hc.client5.http.impl.io.DefaultHttpClientConnectionOperator;
import com.github.dockerjava.zerodep.shaded.org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import com.github.dockerjava.zerodep.shaded.org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import com.github.dockerjava.zerodep.shaded.org.apache.hc.core5.http.ClassicHttpResponse;
import com.github.dockerjava.zerodep.shaded.org.apache.hc.core5.http.Header;
import com.github.dockerjava.zerodep.shaded.org.apache.hc.core5.http.io.SocketConfig;
import com.github.dockerjava.zerodep.shaded.org.apache.hc.core5.http.io.entity.InputStreamEntity;
import com.github.dockerjava.zerodep.shaded.org.apache.hc.core5.util.TimeValue;
import com.github.dockerjava.zerodep.shaded.org.apache.hc.core5.util.Timeout;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The transport to an engine over TCP. It uses the HTTP client inside docker-java, whose own transport has no {@link Keepalive}. */
final class TcpClient implements DockerHttpClient {

    private final CloseableHttpClient http;
    private final String base;

    TcpClient(Settings settings) {
        Optional<DefaultClientTlsStrategy> tls = settings.certificates()
                .map(folder -> new LocalDirectorySSLConfig(folder.toString()).getSSLContext())
                .map(DefaultClientTlsStrategy::new);
        DefaultHttpClientConnectionOperator sockets = new DefaultHttpClientConnectionOperator(
                _ -> Keepalive.REPLACEABLE.newSocket(), null, null, _ -> tls.orElse(null));
        PoolingHttpClientConnectionManager pool =
                new PoolingHttpClientConnectionManager(sockets, null, null, null, null);
        pool.setMaxTotal(Integer.MAX_VALUE);
        pool.setDefaultMaxPerRoute(Integer.MAX_VALUE);
        pool.setDefaultSocketConfig(SocketConfig.custom().setSoKeepAlive(true).setSoTimeout(Timeout.DISABLED).build());
        // The validation discards the idle connections whose probes have failed.
        pool.setDefaultConnectionConfig(ConnectionConfig.custom().setConnectTimeout(Timeout.of(settings.call()))
                .setValidateAfterInactivity(TimeValue.ofSeconds(2)).build());
        http = HttpClients.custom().setConnectionManager(pool).disableConnectionState().build();
        base = (tls.isPresent() ? "https://" : "http://") + settings.host().getRawAuthority()
                + settings.host().getRawPath().replaceFirst("/$", "");
    }

    @Override
    public Response execute(Request request) {
        HttpUriRequestBase sent = new HttpUriRequestBase(request.method(), URI.create(base + request.path()));
        request.headers().forEach(sent::addHeader);
        if (request.body() instanceof InputStream body) {
            sent.setEntity(new InputStreamEntity(body, null));
        }
        try {
            return new OpenResponse(sent, http.executeOpen(null, sent, null));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        http.close();
    }

    private record OpenResponse(HttpUriRequestBase request, ClassicHttpResponse response) implements Response {
        @Override
        public int getStatusCode() {
            return response.getCode();
        }

        @Override
        public Map<String, List<String>> getHeaders() {
            return Stream.of(response.getHeaders()).collect(
                    Collectors.groupingBy(Header::getName, Collectors.mapping(Header::getValue, Collectors.toList())));
        }

        @Override
        public InputStream getBody() {
            try {
                return response.getEntity() == null ? InputStream.nullInputStream() : response.getEntity().getContent();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Closes the connection, unless the end of the body has returned it to the pool. */
        @Override
        public void close() {
            request.abort();
        }
    }
}
