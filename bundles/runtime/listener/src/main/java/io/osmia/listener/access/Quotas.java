package io.osmia.listener.access;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.osmia.listener.calls.EndableCall;
import io.osmia.roles.Credentials;
import io.osmia.transport.Caller;
import io.osmia.wire.osmia.EnginesGrpc;
import io.osmia.wire.swarmkit.DispatcherGrpc;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits for each caller the calls in progress, and the bytes of answers that it has not read, which take direct memory
 * (rule 7.9.7). Managers, the local socket and the sessions of agents have no quota.
 */
public final class Quotas implements ServerInterceptor {

    public static final int CLIENT_CALLS = 256;

    /** Commands such as {@code docker events} and {@code pull} have a call for each node, so these calls are counted apart. */
    private static final int CALLS_PER_ENGINE = 4;

    /** A worker has a call for each exec and log subscription, and many machines may join from one address. */
    private static final int NODE_CALLS = 4_096;

    public static final long CALLER_BYTES = 16 << 20;

    /** Unsent bytes that a call may always have: twice the amount at which gRPC asks a handler to pause. */
    private static final int FREE_BYTES = 64 << 10;

    /** How long an answer waits for the caller to read earlier ones. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Limit for the answers of a caller that wait, because they are in the heap meanwhile. */
    private static final long WAITING_BYTES = 16 * CALLER_BYTES;

    // guarded by this, as are the fields of the accounts
    private final Map<String, Account> accounts = new HashMap<>();

    /** The calls and unsent bytes of one caller, over all of its connections. */
    private static final class Account {
        final String name;
        int calls;
        long unsent;
        long waiting;

        Account(String name) {
            this.name = name;
        }
    }

    private final IntSupplier nodes;

    /** @param nodes the size of the cluster */
    public Quotas(IntSupplier nodes) {
        this.nodes = nodes;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Caller caller = Caller.current();
        if (caller.local()
                || caller.role().equals(Credentials.MANAGER_NAME)
                || DispatcherGrpc.SERVICE_NAME.equals(call.getMethodDescriptor().getServiceName())) {
            return next.startCall(call, headers);
        }
        boolean toEngines =
                caller.isClient() && EnginesGrpc.SERVICE_NAME.equals(call.getMethodDescriptor().getServiceName());
        String name = name(caller) + (toEngines ? ", in its requests to engines," : "");
        int most = toEngines ? CLIENT_CALLS + CALLS_PER_ENGINE * nodes.getAsInt()
                : caller.isClient() ? CLIENT_CALLS : NODE_CALLS;
        Account account = open(name, most);
        if (account == null) {
            call.close(
                    Status.RESOURCE_EXHAUSTED.withDescription(name + " has " + most
                            + " calls in progress at this manager, which is the limit; end some of them first"),
                    new Metadata());
            return new ServerCall.Listener<>() {};
        }
        return new Counted<>(call, account).start(next, headers);
    }

    /** Callers without a certificate are told apart by their host. */
    private static String name(Caller caller) {
        String address = caller.remoteAddress();
        return caller.nodeId().isEmpty()
                ? "host " + address.substring(0, Math.max(0, address.lastIndexOf(':')))
                : caller.nodeId();
    }

    private synchronized @Nullable Account open(String name, int most) {
        Account account = accounts.computeIfAbsent(name, Account::new);
        if (account.calls >= most) {
            return null;
        }
        account.calls++;
        return account;
    }

    private synchronized void leave(Account account) {
        if (--account.calls == 0) {
            accounts.remove(account.name);
        }
    }

    /** The size of the next message does not count, so that a caller who reads can get an answer of any size. */
    private synchronized boolean reserve(Account account, int bytes, Duration patience) {
        long deadline = System.nanoTime() + (account.waiting < WAITING_BYTES ? patience.toNanos() : 0);
        account.waiting += bytes;
        try {
            while (account.unsent >= CALLER_BYTES) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    return false;
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            account.waiting -= bytes;
        }
        count(account, bytes);
        return true;
    }

    private synchronized void count(Account account, long bytes) {
        account.unsent += bytes;
        if (bytes < 0) {
            notifyAll();
        }
    }

    private final class Counted<Q, A> extends EndableCall<Q, A> {

        private final Account account;

        // guarded by this
        private long pending;
        private boolean finished;

        Counted(ServerCall<Q, A> call, Account account) {
            super(call, Context.current());
            this.account = account;
        }

        @Override
        public void sendMessage(A message) {
            int size = CallMemory.size(message);
            if (isFree(size)) {
                count(account, size);
            } else if (!reserve(account, size, isOnOwnThread() ? PATIENCE : Duration.ZERO)) {
                end(Status.RESOURCE_EXHAUSTED.withDescription("the answer was dropped, because " + account.name
                        + " has not read earlier ones; a change, if the call was one, has been made."
                        + " Read the answers, or make fewer calls at a time"));
                return;
            }
            synchronized (this) {
                pending += size;
                super.sendMessage(message);
                drained();
            }
        }

        private synchronized boolean isFree(int size) {
            return pending + size <= FREE_BYTES;
        }

        @Override
        protected synchronized void drained() {
            if (finished || hasSentAll()) {
                count(account, -pending);
                pending = 0;
            }
        }

        @Override
        protected synchronized void finished() {
            if (!finished) {
                finished = true;
                drained();
                leave(account);
            }
        }
    }
}
