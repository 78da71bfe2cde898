package io.osmia.network.internal.relay;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Method;
import java.nio.channels.SelectableChannel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** The calls of the relay that Java has no API for. For one thread. */
final class SystemCalls {

    // Constants of fcntl.h and errno.h.
    private static final int SPLICE_NONBLOCK = 2;
    private static final int EAGAIN = 11;

    private static final MemorySegment ERRNO = Arena.global().allocate(Linker.Option.captureStateLayout());
    private static final MethodHandle OPEN = function("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle SETNS = function("setns", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle SPLICE = function("splice",
            FunctionDescriptor.of(JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT));

    private static final Map<Class<?>, Method> DESCRIPTORS = new HashMap<>();

    private SystemCalls() {}

    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, FunctionDescriptor type) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type,
                Linker.Option.captureCallState("errno"));
    }

    /** Moves the calling thread into a network namespace. */
    static void enter(Path namespace) throws IOException {
        int result;
        try {
            int file = (int) OPEN.invokeExact(ERRNO, Arena.global().allocateFrom(namespace.toString()), 0);
            result = file < 0 ? file : (int) SETNS.invokeExact(ERRNO, file, 0);
        } catch (Throwable e) { // declared by every method handle; a C function throws nothing
            throw new IllegalStateException("wrong arguments for setns", e);
        }
        if (result < 0) {
            throw new IOException("entering " + namespace + " failed with errno " + ERRNO.get(JAVA_INT, 0));
        }
    }

    /** Moves bytes between a socket and a pipe without copying them. Returns their number: 0 if it would wait, and at the end. */
    static int splice(int from, int to, int most) throws IOException {
        long moved;
        try {
            moved = (long) SPLICE.invokeExact(ERRNO, from, 0L, to, 0L, (long) most, SPLICE_NONBLOCK);
        } catch (Throwable e) { // as in enter
            throw new IllegalStateException("wrong arguments for splice", e);
        }
        if (moved < 0 && ERRNO.get(JAVA_INT, 0) != EAGAIN) {
            throw new IOException("splice failed with errno " + ERRNO.get(JAVA_INT, 0));
        }
        return (int) Math.max(moved, 0);
    }

    /** The file descriptor of a channel. The JVM has to open the package {@code sun.nio.ch}. */
    static int descriptor(SelectableChannel channel) {
        try {
            Method getter = DESCRIPTORS.get(channel.getClass());
            if (getter == null) {
                getter = channel.getClass().getMethod("getFDVal");
                getter.setAccessible(true);
                DESCRIPTORS.put(channel.getClass(), getter);
            }
            return (Integer) getter.invoke(channel);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Java does not tell the descriptor of a channel", e);
        }
    }

    static void close(SelectableChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            // The descriptor is released anyway.
        }
    }
}
