package io.osmia.executor.docker.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.dockerjava.core.LocalDirectorySSLConfig;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * A connection to the engine that carries the input and output of an exec program. docker-java's transport cannot be
 * used, because it never closes the program's input, and most programs that read input wait for its end.
 *
 * @param output the program's output; closing it closes the socket
 * @param end closes only the input
 */
record ProgramConnection(Closeable socket, InputStream output, OutputStream input, Closeable end)
        implements AutoCloseable {

    private static final int LARGEST_HEAD = 64 << 10;
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.. (\\d{3})");
    private static final Pattern LENGTH = Pattern.compile("(?im)^content-length: *(\\d{1,5})\\r?$");

    /** Sends the request, and waits for the head of the response. */
    static ProgramConnection open(Settings settings, String path, JsonNode body) throws EngineException, IOException {
        ProgramConnection connection = settings.unix() ? local(settings) : remote(settings);
        try {
            connection.start(path, body.toString().getBytes(StandardCharsets.UTF_8));
            return connection;
        } catch (EngineException | IOException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private static ProgramConnection local(Settings settings) throws IOException {
        SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(settings.host().getPath()));
        return new ProgramConnection(
                channel, Channels.newInputStream(channel), Channels.newOutputStream(channel), channel::shutdownOutput);
    }

    private static ProgramConnection remote(Settings settings) throws IOException {
        URI host = settings.host();
        Socket plain = Keepalive.SESSION.newSocket();
        try {
            plain.connect(new InetSocketAddress(host.getHost(), host.getPort()), (int) settings.call().toMillis());
            Socket socket = settings.certificates().isEmpty()
                    ? plain
                    : secure(plain, host, new LocalDirectorySSLConfig(settings.certificates().get().toString()));
            return new ProgramConnection(
                    socket, socket.getInputStream(), socket.getOutputStream(), socket::shutdownOutput);
        } catch (IOException | RuntimeException e) {
            plain.close();
            throw e;
        }
    }

    private static Socket secure(Socket plain, URI host, LocalDirectorySSLConfig certificates) throws IOException {
        SSLSocket socket = (SSLSocket) certificates.getSSLContext()
                .getSocketFactory()
                .createSocket(plain, host.getHost(), host.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        return socket;
    }

    private void start(String path, byte[] body) throws EngineException, IOException {
        ByteArrayOutputStream request = new ByteArrayOutputStream();
        request.writeBytes(("POST " + path + " HTTP/1.1\r\nHost: docker\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n"
                + "Content-Type: application/json\r\nContent-Length: " + body.length + "\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII));
        request.writeBytes(body);
        input.write(request.toByteArray());
        input.flush();
        String head = head();
        Matcher status = STATUS.matcher(head);
        if (!status.lookingAt()) {
            throw new IOException("the answer is not HTTP");
        }
        int code = Integer.parseInt(status.group(1));
        if (code >= 400) {
            Matcher length = LENGTH.matcher(head);
            byte[] why = output.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0);
            throw EngineException.refused(code, Engine.message(code, why));
        }
    }

    /** Reads the response head byte by byte, because the program's output may follow at once. */
    private String head() throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.length() < 4 || !head.substring(head.length() - 4).equals("\r\n\r\n")) {
            int next = output.read();
            if (next < 0 || head.length() > LARGEST_HEAD) {
                throw new EOFException("the connection was closed");
            }
            head.append((char) next);
        }
        return head.toString();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // The connection is closed already.
        }
    }
}
