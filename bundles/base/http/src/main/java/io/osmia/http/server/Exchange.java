package io.osmia.http.server;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.osmia.http.HttpException;
import io.osmia.http.HttpExchange;
import io.osmia.text.ErrorText;
import io.osmia.transport.memory.CountedAnswers;
import io.osmia.transport.memory.MemoryBudget;
import io.osmia.transport.memory.MemoryLease;
import io.osmia.transport.memory.MemoryRefusal;
import io.osmia.wire.HeapSize;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A request on a netty channel. */
public final class Exchange implements HttpExchange {

    private static final int CHUNK = 32 << 10;
    private static final int PIECE = 8 << 10;

    /** An answer is held as text, as bytes, and in the buffer of the connection. */
    private static final int ANSWER_COPIES = 3;

    /** A long list shares its objects with the store, and is converted in parts. */
    private static final long LONGEST_LIST = 32 << 20;

    private static final Duration FOREVER = Duration.ofDays(36_500);

    private final Channel channel;
    private final Inbound inbound;
    private final HttpRequest request;
    private final QueryStringDecoder target;
    private final RequestBody body;
    private final Supplier<Optional<io.grpc.Channel>> opening;
    private final HttpHeaders headers = new DefaultHttpHeaders();
    private final MemoryLease bodyMemory;
    private final CountedAnswers answers;

    private io.grpc.@Nullable Channel api;
    private byte @Nullable [] whole;
    private @Nullable OutputStream stream;
    private boolean fromTask;
    private boolean begun;
    private boolean keepAlive;

    Exchange(Channel channel, Inbound inbound, HttpRequest request, Supplier<Optional<io.grpc.Channel>> opening) {
        this.channel = channel;
        this.inbound = inbound;
        this.request = request;
        this.target = QueryStringDecoder.builder().semicolonIsNormalChar(true).build(request.uri());
        this.body = new RequestBody(inbound, HttpConnection.IDLE);
        this.opening = opening;
        this.bodyMemory = inbound.memory().newLease();
        this.answers =
                new CountedAnswers(inbound.memory().newLease(),
                        answer -> Math.min(answer.getSerializedSize(), LONGEST_LIST));
        this.keepAlive = isChunkable() && HttpUtil.isKeepAlive(request);
    }

    /** Decodes the target, so that its accessors cannot fail afterwards. */
    void validate() throws HttpException {
        try {
            target.path();
            target.parameters();
        } catch (IllegalArgumentException e) {
            throw new HttpException(400, "the address of the request has an invalid % escape");
        }
    }

    @Override
    public String method() {
        return request.method().name();
    }

    @Override
    public String path() {
        return target.path();
    }

    @Override
    public Map<String, List<String>> query() {
        return target.parameters();
    }

    @Override
    public List<String> headers(String name) {
        return request.headers().getAll(name);
    }

    @Override
    public InputStream body() {
        return whole == null ? body : new ByteArrayInputStream(whole);
    }

    @Override
    public byte[] readBody() throws IOException {
        try {
            if (whole == null) {
                whole = readCounted();
            }
            return whole;
        } catch (MemoryRefusal refusal) {
            throw new HttpException(refusal);
        }
    }

    private byte[] readCounted() throws IOException {
        ByteString.Output read = ByteString.newOutput();
        byte[] piece = new byte[PIECE];
        while (Math.max(read.size(), HttpUtil.getContentLength(request, 0L)) <= LARGEST_BODY) {
            int count = body.read(piece);
            if (count < 0) {
                ByteString all = read.toByteString();
                bodyMemory.await(bodyMemory.missing(
                        all.asReadOnlyByteBufferList().stream().mapToLong(HeapSize::ofJson).sum()));
                return all.toByteArray();
            }
            bodyMemory.add(2L * count); // the buffer grows ahead of its content
            read.write(piece, 0, count);
        }
        throw new HttpException(413, "the request body is longer than " + LARGEST_BODY + " bytes");
    }

    @Override
    public synchronized Optional<io.grpc.Channel> api() {
        if (api == null) {
            api = opening.get().orElse(null);
        }
        return Optional.ofNullable(api).map(answers::on);
    }

    /** Ends the calls of the request, and returns its memory. */
    synchronized void release() {
        whole = null;
        bodyMemory.close();
        answers.lease().close();
        if (api instanceof ManagedChannel own) {
            own.shutdownNow();
        }
    }

    @Override
    public void setHeader(String name, String value) {
        headers.set(name, value);
    }

    @Override
    public void respond(int status) throws IOException {
        respond(status, Unpooled.EMPTY_BUFFER);
    }

    @Override
    public void respond(int status, String contentType, byte[] content) throws IOException {
        headers.set("Content-Type", contentType);
        try (var _ = holding(content.length)) {
            respond(status, Unpooled.wrappedBuffer(content));
        }
    }

    private void respond(int status, ByteBuf content) throws IOException {
        headers.set("Content-Length", content.readableBytes());
        send(new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, begin(status), content, headers, EmptyHttpHeaders.INSTANCE));
    }

    @Override
    public OutputStream stream(int status, String contentType) throws IOException {
        headers.set("Content-Type", contentType);
        if (isChunkable()) {
            headers.set("Transfer-Encoding", "chunked");
        }
        send(new DefaultHttpResponse(HttpVersion.HTTP_1_1, begin(status), headers));
        stream = new BufferedOutputStream(new Output(DefaultHttpContent::new), CHUNK);
        return stream;
    }

    @Override
    public Upgraded upgrade(String contentType) throws IOException {
        InputStream input = rawInput();
        StringBuilder head = new StringBuilder("HTTP/1.1 101 UPGRADED\r\n");
        headers.set("Content-Type", contentType).set("Connection", "Upgrade").set("Upgrade", "tcp")
                .forEach(header -> head.append(header.getKey() + ": " + header.getValue() + "\r\n"));
        OutputStream output = rawOutput();
        output.write((head + "\r\n").getBytes(StandardCharsets.ISO_8859_1));
        return new Upgraded(input, output);
    }

    @Override
    public boolean isFromTask() {
        return fromTask;
    }

    public void markFromTask() {
        fromTask = true;
    }

    /** Path and query as the client has encoded them. */
    public String target() {
        return request.uri();
    }

    /** The client's host:port; empty on a unix socket. */
    public String clientAddress() {
        return HttpConnections.address(channel);
    }

    /** Such as {@code HTTP/1.1}. */
    public String protocol() {
        return request.protocolVersion().text();
    }

    public List<Map.Entry<String, String>> headers() {
        return request.headers().entries();
    }

    /**
     * For {@code Upgrade}: the bytes that the client sends after the request, until it ends its output. Reads the body first,
     * which {@link #body} still gives afterwards. Call this before the answer begins.
     */
    public InputStream rawInput() throws IOException {
        readBody();
        keepAlive = false;
        inbound.makeRaw();
        return new RequestBody(inbound, FOREVER);
    }

    /** An unbuffered stream for the whole answer, including its status line. The connection is closed afterwards. */
    public OutputStream rawOutput() {
        keepAlive = false;
        begun = true;
        return new Output(bytes -> bytes);
    }

    private boolean isChunkable() {
        return request.protocolVersion().equals(HttpVersion.HTTP_1_1);
    }

    private HttpResponseStatus begin(int status) {
        if (begun) {
            throw new IllegalStateException("the answer to " + method() + " " + path() + " has begun already");
        }
        begun = true;
        if (!keepAlive) {
            headers.set("Connection", "close");
        }
        return HttpResponseStatus.valueOf(status);
    }

    /** Closes the connection after this answer. */
    void closeAfterwards() {
        keepAlive = false;
    }

    /** Sends an error, or makes {@link #finish} leave an answer that has begun incomplete. */
    void refuse(int status, String message) throws IOException {
        if (!begun) {
            JsonObject error = new JsonObject();
            error.addProperty("message", ErrorText.shortened(message));
            respond(status, "application/json", (error + "\n").getBytes(StandardCharsets.UTF_8));
            return;
        }
        keepAlive = false;
        if (stream != null) {
            stream.flush();
            stream = null;
        }
    }

    /**
     * Ends the answer, and reads the rest of the request.
     *
     * @return whether the connection can carry another request
     */
    boolean finish() throws IOException {
        if (!begun) {
            refuse(500, "the front gave no answer to " + method() + " " + path());
        }
        if (stream != null) {
            stream.flush();
            send(LastHttpContent.EMPTY_LAST_CONTENT);
        }
        return keepAlive && body.skip(LARGEST_BODY) < LARGEST_BODY;
    }

    /** The memory of output while its client does not read. Small parts are limited by the number of connections. */
    private MemoryLease holding(int length) throws HttpException {
        MemoryLease lease = inbound.memory().newLease();
        try {
            lease.await(length > MemoryBudget.SMALL ? (long) ANSWER_COPIES * length : 0);
            return lease;
        } catch (MemoryRefusal refusal) {
            throw new HttpException(refusal);
        }
    }

    /** Waits while the channel's buffer is full. */
    private void send(Object message) throws IOException {
        // Writing at the codec's place in the pipeline bypasses it.
        ChannelHandlerContext codec = channel.pipeline().context(HttpServerCodec.class);
        ChannelFuture written = (message instanceof ByteBuf && codec != null ? codec : channel).writeAndFlush(message);
        try {
            if (!channel.isWritable() && !written.await().isSuccess()) {
                throw new IOException("the connection is closed", written.cause());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the connection is closed");
        }
    }

    /** Sends each write as one message. */
    private final class Output extends OutputStream {

        private final Function<ByteBuf, Object> message;

        Output(Function<ByteBuf, Object> message) {
            this.message = message;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try (var _ = holding(length)) {
                send(message.apply(Unpooled.copiedBuffer(bytes, offset, length)));
            }
        }
    }
}
