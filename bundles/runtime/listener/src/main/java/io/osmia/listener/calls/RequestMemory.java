package io.osmia.listener.calls;

import com.google.protobuf.Message;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.osmia.transport.memory.MemoryLease;
import io.osmia.transport.memory.MemoryRefusal;
import io.osmia.wire.HeapSize;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Counts the requests of one call that comes over a connection: their bytes while they arrive, and their size in the heap before
 * they are parsed. A front counts the requests of its calls itself.
 */
public final class RequestMemory extends ServerStreamTracer {

    public static final Factory FOR_EACH_CALL = new Factory() {
        @Override
        public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
            return new RequestMemory();
        }
    };

    private static final Context.Key<RequestMemory> KEY = Context.key("osmia-request-memory");

    /** The request, and the answer or the log entry that a handler makes from it. */
    private static final int COPIES = 2;

    private record Account(MemoryLease arriving, MemoryLease parsed, Consumer<Status> end) {}

    /** Null until the call is admitted; gRPC reads no request before that. */
    private volatile @Nullable Account account;

    /** Null for a call from this process. */
    public static @Nullable RequestMemory current() {
        return KEY.get();
    }

    @Override
    public Context filterContext(Context context) {
        return context.withValue(KEY, this);
    }

    /** @param end ends the call, so that its handler gets no further request */
    public void countIn(MemoryLease arriving, MemoryLease parsed, Consumer<Status> end) {
        account = new Account(arriving, parsed, end);
    }

    @Override
    public void inboundWireSize(long bytes) {
        if (account instanceof Account open) {
            add(open, open.arriving(), bytes);
        }
    }

    @Override
    public void inboundMessageRead(int number, long wireSize, long size) {
        if (account instanceof Account open) {
            open.arriving().releaseAll();
        }
    }

    /** Does not wait, since this may be the event loop. */
    private static boolean add(Account account, MemoryLease lease, long bytes) {
        try {
            lease.add(bytes);
            return true;
        } catch (MemoryRefusal refusal) {
            account.end().accept(refusal.getStatus());
            return false;
        }
    }

    /** A marshaller for the requests of this method that counts each before the parser gets it. */
    static <Q> Marshaller<Q> counting(MethodDescriptor<?, ?> method, Marshaller<Q> parser) {
        return method.getRequestMarshaller() instanceof PrototypeMarshaller<?> typed
                && typed.getMessagePrototype() instanceof Message type ? new Counting<>(type, parser) : parser;
    }

    /** Parses a request that was counted when it arrived for forwarding. */
    public static <Q> Q parseCounted(MethodDescriptor<Q, ?> method, byte[] request) {
        Context call = Context.ROOT.attach();
        try {
            return method.parseRequest(new ByteArrayInputStream(request));
        } finally {
            Context.ROOT.detach(call);
        }
    }

    private record Counting<Q>(Message type, Marshaller<Q> parser) implements Marshaller<Q> {

        @Override
        public InputStream stream(Q request) {
            return parser.stream(request);
        }

        @Override
        public Q parse(InputStream stream) {
            if (!(current() instanceof RequestMemory memory && memory.account instanceof Account open)) {
                return parser.parse(stream);
            }
            InputStream encoded = stream.markSupported() ? stream : decompressed(stream);
            long size = COPIES * HeapSize.ofEncoded(type.getDescriptorForType(), encoded);
            return parser.parse(add(open, open.parsed(), size) ? encoded : InputStream.nullInputStream());
        }

        private static InputStream decompressed(InputStream stream) {
            return new ByteArrayInputStream(RawBytes.AS_THEY_ARE.parse(stream));
        }
    }
}
