package io.osmia.network.internal.dns;

import io.osmia.network.internal.kernel.Namespaces;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;

/**
 * Asks name servers outside the node. The next server is asked as soon as one fails or is slow, and the slow one may still answer.
 * An answer that was truncated is fetched again by TCP. Thread-safe.
 */
public final class UpstreamDns {

    private final int port;
    private final Duration headStart;
    private final Duration limit;

    /** @param answer empty when the server has failed */
    private record Reply(int server, Optional<Message> answer) {}

    public UpstreamDns() {
        // Programs wait 5 s for an answer before they ask again.
        this(NameServer.PORT, Duration.ofMillis(500), Duration.ofMillis(4_500));
    }

    /**
     * @param headStart the time after which the next server is asked too
     * @param limit the time after which a question is given up
     */
    public UpstreamDns(int port, Duration headStart, Duration limit) {
        this.port = port;
        this.headStart = headStart;
        this.limit = limit;
    }

    /**
     * Returns the first response that finds the name. NXDOMAIN counts only when all earlier servers have failed, since
     * the first server may know private names. Empty when no server answers.
     *
     * @param namespace from where to ask, as for {@link Namespaces#open}
     */
    Optional<Message> ask(Message question, List<String> servers, String namespace) throws InterruptedException {
        BlockingQueue<Reply> inbox = new LinkedBlockingQueue<>();
        List<Thread> asking = new ArrayList<>();
        List<Reply> replies = new ArrayList<>();
        long end = System.nanoTime() + limit.toNanos();
        try {
            for (long left = limit.toNanos(); left > 0 && replies.size() < servers.size(); left =
                    end - System.nanoTime()) {
                int next = asking.size();
                if (next < servers.size()) {
                    asking.add(Thread.ofVirtual().name("names-upstream")
                            .start(() -> inbox.add(new Reply(next, ask(question, servers.get(next), namespace)))));
                }
                Reply reply = inbox.poll(
                        asking.size() < servers.size() ? Math.min(left, headStart.toNanos()) : left,
                        TimeUnit.NANOSECONDS);
                if (reply != null) {
                    replies.add(reply);
                    if (reply.answer().filter(answer -> answer.getRcode() == Rcode.NOERROR).isPresent()) {
                        return reply.answer();
                    }
                    if (isSettled(replies)) {
                        break;
                    }
                }
            }
            return replies.stream().flatMap(reply -> reply.answer().stream()).findFirst();
        } finally {
            asking.forEach(Thread::interrupt); // closes their sockets
        }
    }

    /** Whether a server has answered and all servers before it have replied. */
    private static boolean isSettled(List<Reply> replies) {
        return replies.stream().anyMatch(reply -> reply.answer().isPresent() && IntStream.range(0, reply.server())
                .allMatch(earlier -> replies.stream().anyMatch(other -> other.server() == earlier)));
    }

    private Optional<Message> ask(Message question, String server, String namespace) {
        try {
            InetSocketAddress address = new InetSocketAddress(InetAddress.ofLiteral(server), port);
            Message answer = byUdp(question, address, namespace);
            if (answer.getHeader().getFlag(Flags.TC)) {
                answer = byTcp(question, address, namespace).orElse(answer);
            }
            return Optional.of(answer)
                    .filter(given -> given.getRcode() == Rcode.NOERROR || given.getRcode() == Rcode.NXDOMAIN);
        } catch (IOException | IllegalArgumentException | InterruptedException e) {
            return Optional.empty(); // unreachable, no address, or no longer needed
        }
    }

    private static Message byUdp(Message question, InetSocketAddress server, String namespace)
            throws IOException, InterruptedException {
        try (DatagramChannel channel = Namespaces.open(namespace, DatagramChannel::open)) {
            channel.connect(server).write(ByteBuffer.wrap(question.toWire()));
            int longest = Math.max(4_096, question.getOPT() == null ? 0 : question.getOPT().getPayloadSize());
            DatagramPacket packet = new DatagramPacket(new byte[longest], longest);
            while (true) {
                channel.socket().receive(packet);
                Message answer = new Message(Arrays.copyOf(packet.getData(), packet.getLength()));
                if (answer.getHeader().getID() == question.getHeader().getID()) {
                    return checked(answer, question);
                }
            }
        }
    }

    private static Optional<Message> byTcp(Message question, InetSocketAddress server, String namespace)
            throws InterruptedException {
        try (SocketChannel channel = Namespaces.open(namespace, SocketChannel::open)) {
            channel.connect(server);
            channel.write(NameServer.framed(question.toWire()));
            DataInputStream in = new DataInputStream(channel.socket().getInputStream());
            return Optional.of(checked(new Message(in.readNBytes(in.readUnsignedShort())), question));
        } catch (IOException e) {
            return Optional.empty(); // the truncated answer is better than none
        }
    }

    private static Message checked(Message answer, Message question) throws IOException {
        if (!question.getQuestion().equals(answer.getQuestion())) {
            throw new IOException("the answer is about another question");
        }
        return answer;
    }
}
