package io.osmia.http.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelFuture;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.FileRegion;
import io.netty.channel.nio.AbstractNioByteChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;

/**
 * An accepted unix socket that stays open for writing when the client ends its output, as {@code docker exec -i} does. Netty's
 * {@code NioDomainSocketChannel} closes then, even with {@code ALLOW_HALF_CLOSURE}, and is final.
 */
final class UnixChannel extends AbstractNioByteChannel {

    private final SocketChannel socket;
    private final ChannelConfig config = new DefaultChannelConfig(this);
    private boolean inputEnded; // only used by the event loop

    UnixChannel(SocketChannel socket) {
        super(null, socket);
        this.socket = socket;
    }

    @Override
    @SuppressWarnings("deprecation") // netty's own channels size their buffers in this way
    protected int doReadBytes(ByteBuf buffer) throws IOException {
        int room = buffer.writableBytes();
        unsafe().recvBufAllocHandle().attemptedBytesRead(room);
        int count = buffer.writeBytes(socket, room);
        if (count >= 0) {
            return count;
        }
        inputEnded = true;
        clearReadPending();
        pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        return 0;
    }

    @Override
    protected void doBeginRead() throws Exception {
        if (!inputEnded) {
            super.doBeginRead();
        }
    }

    @Override
    protected int doWriteBytes(ByteBuf buffer) throws IOException {
        return buffer.readBytes(socket, buffer.readableBytes());
    }

    @Override
    protected void doClose() throws Exception {
        super.doClose();
        socket.close();
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isActive() {
        return socket.isOpen();
    }

    @Override
    protected SocketAddress localAddress0() {
        return UnixDomainSocketAddress.of("");
    }

    @Override
    protected SocketAddress remoteAddress0() {
        return localAddress0();
    }

    @Override
    protected ChannelFuture shutdownInput() {
        throw new UnsupportedOperationException();
    }

    @Override
    protected long doWriteFileRegion(FileRegion region) {
        throw new UnsupportedOperationException();
    }

    @Override
    protected boolean doConnect(SocketAddress remote, SocketAddress local) {
        throw new UnsupportedOperationException();
    }

    @Override
    protected void doFinishConnect() {
        throw new UnsupportedOperationException();
    }

    @Override
    protected void doBind(SocketAddress local) {
        throw new UnsupportedOperationException();
    }

    @Override
    protected void doDisconnect() {
        throw new UnsupportedOperationException();
    }
}
