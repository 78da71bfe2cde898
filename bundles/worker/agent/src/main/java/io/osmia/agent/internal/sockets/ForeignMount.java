package io.osmia.agent.internal.sockets;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Makes a bind mount in the mount namespace of another process. Needs root and Linux 5.2. The command {@code mount} cannot do
 * this, because the source is not visible in that namespace.
 *
 * <p>The files of that namespace are not trusted. A thread of its own enters it, makes one call and ends; everything that it
 * needs is loaded and linked before.
 */
final class ForeignMount {

    // The numbers of these two system calls are the same on all architectures.
    private static final long OPEN_TREE = 428;
    private static final long MOVE_MOUNT = 429;

    private static final long CURRENT_FOLDER = -100;
    private static final long CLOSE_ON_EXEC = 0x80000;
    private static final long OPEN_TREE_CLONE = 1;
    private static final long FROM_EMPTY_PATH = 4;
    private static final long CLONE_FS = 0x200;
    private static final long MOUNT_NAMESPACE = 0x20000;

    /** Calls any function with up to six integer arguments. They are passed in registers, so surplus ones do no harm. */
    @SuppressWarnings("restricted")
    private static final MethodHandle CALL = Linker.nativeLinker().downcallHandle(
            FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
            Linker.Option.captureCallState("errno"));

    private static final Function SYSCALL = new Function("syscall");
    private static final Function OPEN = new Function("open");
    private static final Function CLOSE = new Function("close");
    private static final Function UNSHARE = new Function("unshare");
    private static final Function SETNS = new Function("setns");

    private record Function(String name, MemorySegment address) {
        Function(String name) {
            this(name, Linker.nativeLinker().defaultLookup().findOrThrow(name));
        }
    }

    private final Arena arena;
    private final MemorySegment errno;

    private ForeignMount(Arena arena) {
        this.arena = arena;
        this.errno = arena.allocate(Linker.Option.captureStateLayout());
    }

    /**
     * @param namespace {@code /proc/PID/ns/mnt}
     * @param target a path in that namespace
     */
    static void bind(Path source, Path namespace, String target) throws IOException {
        FutureTask<Integer> mounting = new FutureTask<>(() -> {
            try (Arena arena = Arena.ofConfined()) {
                return new ForeignMount(arena).bindHere(source, namespace, target);
            }
        });
        Thread.ofPlatform().name("agent-mount").daemon(true).start(mounting);
        try {
            mounting.get();
        } catch (ExecutionException e) {
            throw new IOException(String.valueOf(e.getCause()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    private int bindHere(Path source, Path namespace, String target) throws IOException {
        long empty = text("");
        long destination = text(target);
        int tree = call(SYSCALL, OPEN_TREE, CURRENT_FOLDER, text(source.toString()), OPEN_TREE_CLONE | CLOSE_ON_EXEC);
        try {
            int file = call(OPEN, text(namespace.toString()), CLOSE_ON_EXEC);
            try {
                call(UNSHARE, CLONE_FS); // setns refuses a thread that shares its root folder with others
                call(SETNS, file, MOUNT_NAMESPACE);
                return call(SYSCALL, MOVE_MOUNT, tree, empty, CURRENT_FOLDER, destination, FROM_EMPTY_PATH);
            } finally {
                call(CLOSE, file);
            }
        } finally {
            call(CLOSE, tree);
        }
    }

    private long text(String text) {
        return arena.allocateFrom(text).address();
    }

    private int call(Function function, long... given) throws IOException {
        long[] all = Arrays.copyOf(given, 6);
        int result;
        try {
            result = (int) CALL.invokeExact(function.address(), errno, all[0], all[1], all[2], all[3], all[4], all[5]);
        } catch (Throwable e) { // declared by every method handle; a C function throws nothing
            throw new IllegalStateException("wrong arguments for " + function.name(), e);
        }
        if (result < 0) {
            throw new IOException(function.name() + " failed with errno " + errno.get(JAVA_INT, 0));
        }
        return result;
    }
}
