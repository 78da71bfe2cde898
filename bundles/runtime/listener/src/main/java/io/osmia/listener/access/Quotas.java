package io.osmia.listener.access;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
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
public final class Quotas {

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
    static final class Account {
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

    /**
     * Counts a call until {@link #leave}; null if it has no quota.
     *
     * @throws StatusException if the caller has too many calls
     */
    @Nullable
    Account enter(Caller caller, MethodDescriptor<?, ?> method) throws StatusException {
        if (caller.local()
                || caller.role().equals(Credentials.MANAGER_NAME)
                || DispatcherGrpc.SERVICE_NAME.equals(method.getServiceName())) {
            return null;
        }
        boolean toEngines =
                caller.isClient() && EnginesGrpc.SERVICE_NAME.equals(method.getServiceName());
        String name = name(caller) + (toEngines ? ", in its requests to engines," : "");
        int most = toEngines ? CLIENT_CALLS + CALLS_PER_ENGINE * nodes.getAsInt()
                : caller.isClient() ? CLIENT_CALLS : NODE_CALLS;
        return open(name, most);
    }

    /** Callers without a certificate are told apart by their host. */
    private static String name(Caller caller) {
        String address = caller.remoteAddress();
        return caller.nodeId().isEmpty()
                ? "host " + address.substring(0, Math.max(0, address.lastIndexOf(':')))
                : caller.nodeId();
    }

    private synchronized Account open(String name, int most) throws StatusException {
        Account account = accounts.computeIfAbsent(name, Account::new);
        if (account.calls >= most) {
            throw Status.RESOURCE_EXHAUSTED.withDescription(name + " has " + most
                    + " calls in progress at this manager, which is the limit; close some of them first").asException();
        }
        account.calls++;
        return account;
    }

    synchronized void leave(Account account) {
        if (--account.calls == 0) {
            accounts.remove(account.name);
        }
    }

    /**
     * Counts an answer as unsent, unless the caller has too many. Its own size is no reason to refuse it, so that a caller who reads can
     * get an answer of any size.
     *
     * @param pending the unsent bytes of the same call
     */
    synchronized boolean reserve(Account account, long pending, int bytes, boolean mayWait) {
        long deadline = System.nanoTime() + (mayWait && account.waiting < WAITING_BYTES ? PATIENCE.toNanos() : 0);
        account.waiting += bytes;
        try {
            while (pending + bytes > FREE_BYTES && account.unsent >= CALLER_BYTES) {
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

    synchronized void count(Account account, long bytes) {
        account.unsent += bytes;
        if (bytes < 0) {
            notifyAll();
        }
    }

}
