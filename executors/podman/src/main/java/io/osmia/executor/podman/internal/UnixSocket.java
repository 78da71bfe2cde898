package io.osmia.executor.podman.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A unix socket with the interface that OkHttp expects. Closing it, or interrupting a thread that reads or writes, ends
 * that operation. There is no read timeout; the caller has to close the socket instead.
 */
final class UnixSocket extends Socket {

    private final Path path;
    private volatile @Nullable SocketChannel channel;
    private volatile boolean closed;
    private volatile boolean inputShut;
    private volatile boolean outputShut;

    UnixSocket(Path path) {
        this.path = path;
    }

    @Override
    public void connect(SocketAddress ignored) throws IOException {
        connect(ignored, 0);
    }

    @Override
    public void connect(SocketAddress ignored, int timeout) throws IOException {
        SocketChannel opened = SocketChannel.open(StandardProtocolFamily.UNIX);
        channel = opened;
        try {
            if (closed) {
                throw new SocketException("closed");
            }
            opened.connect(UnixDomainSocketAddress.of(path));
        } catch (IOException e) {
            opened.close();
            throw e;
        }
    }

    private SocketChannel open() throws SocketException {
        SocketChannel open = channel;
        if (open == null || closed) {
            throw new SocketException(closed ? "closed" : "not connected");
        }
        return open;
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return Channels.newInputStream(open());
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        return Channels.newOutputStream(open());
    }

    @Override
    public void shutdownInput() throws IOException {
        inputShut = true;
        open().shutdownInput();
    }

    @Override
    public void shutdownOutput() throws IOException {
        outputShut = true;
        open().shutdownOutput();
    }

    @Override
    public boolean isInputShutdown() {
        return inputShut;
    }

    @Override
    public boolean isOutputShutdown() {
        return outputShut;
    }

    @Override
    public boolean isConnected() {
        SocketChannel open = channel;
        return open != null && open.isConnected();
    }

    @Override
    public boolean isBound() {
        return isConnected();
    }

    @Override
    public boolean isClosed() {
        SocketChannel opened = channel;
        return closed || (opened != null && !opened.isOpen());
    }

    @Override
    public void close() throws IOException {
        closed = true;
        SocketChannel open = channel;
        if (open != null) {
            open.close();
        }
    }

    @Override
    public InetAddress getInetAddress() {
        return InetAddress.getLoopbackAddress();
    }

    @Override
    public void setSoTimeout(int timeout) {
        // not supported by unix sockets
    }

    @Override
    public int getSoTimeout() {
        return 0;
    }

    @Override
    public void setTcpNoDelay(boolean on) {
        // only applies to TCP
    }
}
