package io.osmia.listener.access;

import com.google.protobuf.MessageLite;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusException;
import io.osmia.listener.access.Quotas.Account;
import io.osmia.listener.calls.EndableCall;
import io.osmia.listener.calls.RequestMemory;
import io.osmia.transport.Caller;
import io.osmia.transport.memory.MemoryBudget;
import io.osmia.transport.memory.MemoryLease;
import io.osmia.transport.memory.MemoryRefusal;
import io.osmia.transport.memory.MemoryShare;
import io.osmia.wire.MethodEffects;
import io.osmia.wire.osmia.MethodEffect;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Counts each call and its unsent answers for its caller's quota. A call over a connection also takes its requests and unsent answers
 * from the {@link MemoryBudget} (rule 7.9.7).
 *
 * @param ranks the rights of a connection's peer
 */
public record CallLimits(Function<Attributes, Rank> ranks, Quotas quotas) implements ServerInterceptor {

    /** Unsent answers are outside the heap, so one at a time may have any size. */
    private static final long LARGEST_ANSWER = MemoryBudget.PROCESS.capacity() / 2;

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Caller caller = Caller.current();
        RequestMemory requests = RequestMemory.current();
        MemoryShare share =
                (caller.forwarded() || requests == null ? Rank.of(caller.role()) : ranks.apply(call.getAttributes()))
                        .share();
        Account account;
        try {
            account = quotas.enter(caller, call.getMethodDescriptor());
        } catch (StatusException refusal) {
            call.close(refusal.getStatus(), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        if (requests == null && account == null) {
            return next.startCall(call, headers);
        }
        Counted<Q, A> counted = new Counted<>(call, quotas, account, share, requests == null);
        if (requests != null) {
            requests.countIn(counted.arriving, counted.requests, counted::end);
        }
        return counted.start(next, headers);
    }

    /** Forwarded calls have bytes as messages. */
    private static int size(Object message) {
        return message instanceof MessageLite parsed ? parsed.getSerializedSize()
                : message instanceof byte[] raw ? raw.length : 0;
    }

    private static final class Counted<Q, A> extends EndableCall<Q, A> {

        private final Quotas quotas;
        private final @Nullable Account account;
        /** A front counts the memory of its calls itself. */
        private final boolean inProcess;
        private final MemoryLease arriving;
        private final MemoryLease requests;
        private final MemoryLease answers;

        /** Whether a node makes this call to do its work. It must get its orders, whatever other callers do. */
        private final boolean session;

        /** The memory of the requests that the handler keeps until the end; negative before the first one. */
        private long kept = -1;

        // both written with this object's lock
        private volatile long unsent;
        private boolean finished;

        Counted(ServerCall<Q, A> call, Quotas quotas, @Nullable Account account, MemoryShare share, boolean inProcess) {
            super(call, Context.current());
            this.quotas = quotas;
            this.account = account;
            this.inProcess = inProcess;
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
            int size = size(message);
            if (account != null && !quotas.reserve(account, unsent, size, isOnOwnThread())) {
                end(Status.RESOURCE_EXHAUSTED.withDescription("the answer was dropped, because " + account.name
                        + " has not read earlier ones; a change, if the call was one, has been made."
                        + " Read the answers, or make fewer calls at a time"));
                return;
            }
            leaseOrEnd(session || inProcess ? 0 : Math.min(size, LARGEST_ANSWER));
            synchronized (this) {
                unsent += size;
                super.sendMessage(message);
                drained();
            }
        }

        private void leaseOrEnd(long size) {
            try {
                if (isOnOwnThread() && size > MemoryBudget.SMALL) {
                    answers.await(size);
                } else {
                    answers.add(size);
                }
            } catch (MemoryRefusal refusal) {
                end(refusal.getStatus().withDescription(
                        "the request was carried out, but its answer was dropped: " + refusal.reason()));
            }
        }

        @Override
        protected synchronized void drained() {
            if (finished || hasSentAll()) {
                answers.releaseAll();
                if (account != null) {
                    quotas.count(account, -unsent);
                }
                unsent = 0;
            }
        }

        @Override
        protected synchronized void finished() {
            if (!finished && account != null) {
                quotas.leave(account);
            }
            finished = true;
            drained();
            arriving.close();
            requests.close();
            answers.close();
        }
    }
}
