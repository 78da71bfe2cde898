package io.osmia.network.internal.kernel;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.List;

/** Functions of the C library that Java has no API for. Each fails with a negative result and {@code errno}. */
@SuppressWarnings("ImmutableEnumChecker") // method handles are immutable
enum Libc {
    OPEN("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT)),
    CLOSE("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT)),
    SETNS("setns", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT)),
    MOUNT("mount", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS)),
    SOCKET("socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT)),
    SEND("send", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT)),
    SENDTO("sendto", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT)),
    RECV("recv", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));

    /** Flag of {@code open} and {@code socket}: child processes do not inherit the descriptor. */
    static final int CLOSE_ON_EXEC = 0x80000;

    // Constants of sys/socket.h.
    static final byte AF_INET = 2;
    static final int SOCK_RAW = 3;
    static final int MSG_DONTWAIT = 0x40;

    private final String function;
    private final MethodHandle handle;

    @SuppressWarnings("restricted")
    Libc(String function, FunctionDescriptor type) {
        Linker linker = Linker.nativeLinker();
        this.function = function;
        this.handle = linker.downcallHandle(
                linker.defaultLookup().findOrThrow(function), type, Linker.Option.captureCallState("errno"));
    }

    int call(Object... arguments) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment errno = arena.allocate(Linker.Option.captureStateLayout());
            int result = invoke(errno, arguments);
            if (result < 0) {
                throw new IOException(function + " failed: " + describe(errno.get(JAVA_INT, 0)));
            }
            return result;
        }
    }

    /** Like {@link #call}, for calls that fail as a matter of course: the result is negative then. */
    int attempt(Object... arguments) {
        try (Arena arena = Arena.ofConfined()) {
            return invoke(arena.allocate(Linker.Option.captureStateLayout()), arguments);
        }
    }

    /** The C library's words for an error number, and the number. */
    @SuppressWarnings("restricted")
    static String describe(int errno) {
        Linker linker = Linker.nativeLinker();
        MethodHandle strerror = linker.downcallHandle(linker.defaultLookup().findOrThrow("strerror"),
                FunctionDescriptor.of(ADDRESS, JAVA_INT));
        try {
            MemorySegment words = (MemorySegment) strerror.invokeExact(errno);
            return words.reinterpret(Integer.MAX_VALUE).getString(0) + " (errno " + errno + ")";
        } catch (Throwable e) { // declared by every method handle
            throw new IllegalStateException("wrong arguments for strerror", e);
        }
    }

    private int invoke(MemorySegment errno, Object[] arguments) {
        List<Object> all = new ArrayList<>(List.of(arguments));
        all.addFirst(errno);
        try {
            return ((Number) handle.invokeWithArguments(all)).intValue();
        } catch (Throwable e) { // declared by every method handle; a C function throws nothing
            throw new IllegalStateException("wrong arguments for " + function, e);
        }
    }
}
