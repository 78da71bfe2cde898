package io.osmia.listener.server;

import static org.assertj.core.api.Assertions.assertThat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HandshakeQueueTest {

    private final EmbeddedChannel loop = new EmbeddedChannel();
    private final HandshakeQueue queue = new HandshakeQueue(loop.eventLoop());

    private EmbeddedChannel client(int bytes) {
        EmbeddedChannel channel = new EmbeddedChannel(queue.newHandler());
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[bytes]));
        return channel;
    }

    @Test
    void theNewestOpenConnectionGoesFirstUntilTheQueueIsShort() {
        loop.freezeTime();
        EmbeddedChannel oldest = client(1);
        IntStream.range(1, HandshakeQueue.SHORT).forEach(_ -> client(1));
        EmbeddedChannel newer = client(2);
        client(3).close();

        loop.runPendingTasks();
        assertThat(newer.<ByteBuf>readInbound().readableBytes()).isEqualTo(2);
        assertThat(oldest.inboundMessages()).isEmpty();

        loop.advanceTimeBy(1, TimeUnit.MINUTES);
        loop.runPendingTasks();
        assertThat(oldest.inboundMessages()).hasSize(1);
    }

    @Test
    void aWaitingConnectionCannotFillTheMemory() {
        assertThat(client(1 << 16).isOpen()).isFalse();
    }
}
