package io.osmia.docker.api.containers;

import com.google.common.net.PercentEscaper;
import com.google.common.primitives.Bytes;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A frame of HTTP/2 (RFC 9113). Headers are one frame here, together with their continuations. */
@SuppressWarnings("ArrayRecordComponent") // frames are never compared
record Http2Frame(byte type, int flags, int stream, byte[] payload) {

    /** Every peer accepts frames of this size, and gRPC sends no larger ones. */
    private static final int USUAL_SIZE = 16 << 10;
    private static final int LARGEST = 1 << 20;
    private static final int HEAD = 9;

    /** @throws java.io.EOFException at the end of the connection */
    static Http2Frame read(DataInputStream in) throws IOException {
        Http2Frame frame = readOne(in, LARGEST);
        while (frame.type == Http2FrameTypes.HEADERS && !frame.has(Http2Flags.END_HEADERS)) {
            Http2Frame more = readOne(in, LARGEST - frame.payload.length);
            frame = new Http2Frame(frame.type, frame.flags | more.flags, frame.stream,
                    Bytes.concat(frame.payload, more.payload));
        }
        return frame;
    }

    private static Http2Frame readOne(DataInputStream in, int largest) throws IOException {
        int lengthAndType = in.readInt();
        if (lengthAndType >>> 8 > largest) {
            throw new IOException("a frame of HTTP/2 is longer than " + LARGEST + " bytes");
        }
        Http2Frame frame = new Http2Frame((byte) lengthAndType, in.readUnsignedByte(), in.readInt(),
                new byte[lengthAndType >>> 8]);
        in.readFully(frame.payload);
        return frame;
    }

    /** The whole answer to a call of gRPC that fails. */
    static Http2Frame failure(int stream, String message) throws IOException {
        return new Http2Frame(Http2FrameTypes.HEADERS, Http2Flags.END_HEADERS | Http2Flags.END_STREAM, stream,
                encoded(new DefaultHttp2Headers().status("200").add("content-type", "application/grpc"), message));
    }

    /** These trailers with a failure after their own status. They cannot be dropped, since later headers may refer to them. */
    Http2Frame withFailure(String message) throws IOException {
        return new Http2Frame(type, flags, stream, Bytes.concat(payload, encoded(new DefaultHttp2Headers(), message)));
    }

    /** As literals, which leave the peer's table of headers as it is. */
    private static byte[] encoded(Http2Headers headers, String message) throws IOException {
        ByteBuf block = Unpooled.buffer();
        try (DefaultHttp2HeadersEncoder encoder =
                new DefaultHttp2HeadersEncoder(Http2HeadersEncoder.ALWAYS_SENSITIVE)) {
            encoder.encodeHeaders(1, headers.addInt("grpc-status", Status.Code.FAILED_PRECONDITION.value())
                    .add("grpc-message", new PercentEscaper("", false).escape(message)), block);
            return ByteBufUtil.getBytes(block);
        } catch (Http2Exception e) {
            throw new IOException(e);
        }
    }

    boolean has(int flag) {
        return (flags & flag) != 0;
    }

    /** The data or the block of headers, without padding and priority. */
    ByteBuf content() {
        int padding = has(Http2Flags.PADDED) ? payload[0] & 0xff : 0;
        int start = (has(Http2Flags.PADDED) ? 1 : 0) + (has(Http2Flags.PRIORITY) ? 5 : 0);
        return Unpooled.wrappedBuffer(payload, start, payload.length - start - padding);
    }

    void writeTo(OutputStream out) throws IOException {
        if (type != Http2FrameTypes.HEADERS) {
            write(out, type, flags, payload);
            return;
        }
        for (int at = 0; at == 0 || at < payload.length; at += USUAL_SIZE) {
            int end = Math.min(payload.length, at + USUAL_SIZE);
            write(out, at == 0 ? type : Http2FrameTypes.CONTINUATION,
                    (at == 0 ? flags & ~Http2Flags.END_HEADERS : 0)
                            | (end == payload.length ? Http2Flags.END_HEADERS : 0),
                    Arrays.copyOfRange(payload, at, end));
        }
    }

    private void write(OutputStream out, byte kind, int bits, byte[] part) throws IOException {
        out.write(ByteBuffer.allocate(HEAD + part.length).putInt(part.length << 8 | (kind & 0xff)).put((byte) bits)
                .putInt(stream).put(part).array());
    }
}
