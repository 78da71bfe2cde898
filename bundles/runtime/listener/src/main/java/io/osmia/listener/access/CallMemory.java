package io.osmia.listener.access;

import com.google.protobuf.MessageLite;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.osmia.listener.calls.EndableCall;
import io.osmia.listener.calls.RequestMemory;
import io.osmia.roles.memory.MemoryBudget;
import io.osmia.roles.memory.MemoryLease;
import io.osmia.roles.memory.MemoryRefusal;
import io.osmia.roles.memory.MemoryShare;
import io.osmia.transport.Caller;
import io.osmia.wire.MethodEffects;
import io.osmia.wire.osmia.MethodEffect;
import java.util.function.Function;

/**
 * Takes the requests and the unsent answers of calls over connections from the {@link MemoryBudget} (rule 7.9.7).
 *
 * @param ranks the rights of a connection's peer
 */
public record CallMemory(Function<Attributes, Rank> ranks) implements ServerInterceptor {

    /** Unsent answers are outside the heap, so one at a time may have any size. */
    private static final long LARGEST_ANSWER = MemoryBudget.PROCESS.capacity() / 2;

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        RequestMemory requests = RequestMemory.current();
        if (requests == null) {
            return next.startCall(call, headers);
        }
        Caller caller = Caller.current();
        MemoryShare share = switch (caller.forwarded() ? Rank.of(caller.role()) : ranks.apply(call.getAttributes())) {
            case NOBODY -> MemoryShare.ANONYMOUS;
            case VIEWER -> MemoryShare.VIEWERS;
            case MANAGER, OPERATOR, WORKER -> MemoryShare.OPERATORS;
        };
        Counted<Q, A> counted = new Counted<>(call, share);
        requests.countIn(counted.arriving, counted.requests, counted::end);
        return counted.start(next, headers);
    }

    /** Forwarded calls have bytes as messages. */
    static int size(Object message) {
        return message instanceof MessageLite parsed ? parsed.getSerializedSize()
                : message instanceof byte[] raw ? raw.length : 0;
    }

    private static final class Counted<Q, A> extends EndableCall<Q, A> {

        private final MemoryLease arriving;
        private final MemoryLease requests;
        private final MemoryLease answers;

        /** Whether a node makes this call to do its work. It must get its orders, whatever other callers do. */
        private final boolean session;

        /** The memory of the requests that the handler keeps until the end; negative before the first one. */
        private long kept = -1;

        Counted(ServerCall<Q, A> call, MemoryShare share) {
            super(call, Context.current());
            arriving = MemoryBudget.PROCESS.lease(share);
            requests = MemoryBudget.PROCESS.lease(share);
            answers = MemoryBudget.PROCESS.lease(share);
            session = MethodEffects.of(call.getMethodDescriptor()) == MethodEffect.Kind.SESSION;
        }

        /** The first message of a client's stream has the parameters; the other messages of streams pass through. */
        @Override
        protected void received() {
            if (kept < 0) {
                kept = session && !getMethodDescriptor().getType().clientSendsOneMessage() ? 0 : requests.size();
            }
            requests.release(requests.size() - kept);
        }

        @Override
        public void sendMessage(A message) {
            long size = session ? 0 : Math.min(size(message), LARGEST_ANSWER);
            try {
                if (isOnOwnThread() && size > MemoryBudget.SMALL) {
                    answers.await(size);
                } else {
                    answers.add(size);
                }
            } catch (MemoryRefusal refusal) {
                end(refusal.getStatus().withDescription(
                        "the answer was dropped; a change, if the call was one, has been made: " + refusal.reason()));
                return;
            }
            super.sendMessage(message);
            drained();
        }

        @Override
        protected void drained() {
            if (hasSentAll()) {
                answers.releaseAll();
            }
        }

        @Override
        protected void finished() {
            arriving.close();
            requests.close();
            answers.close();
        }
    }
}
