package io.osmia.launcher;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT_UNALIGNED;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;

/** Sends the messages of sd_notify(3). Java has no datagram sockets in the unix domain, so it calls the C library. */
final class NotifySocket {

    private static final short AF_UNIX = 1;

    /** SOCK_DGRAM and SOCK_CLOEXEC, the same on x86 and ARM. */
    private static final int TYPE = 2 | 0x80000;

    private NotifySocket() {}

    /** @param socket a path, or an abstract name after {@code @} */
    static void send(String socket, String message) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            // The address begins with two bytes for its family.
            MemorySegment address = bytes(arena, "\0\0" + socket.replaceFirst("^@", "\0"));
            address.set(JAVA_SHORT_UNALIGNED, 0, AF_UNIX);
            MemorySegment text = bytes(arena, message);
            int descriptor = (int) function("socket", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT).invokeExact((int) AF_UNIX,
                    TYPE, 0);
            long sent = (long) function("sendto", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT)
                    .invokeExact(descriptor, text, text.byteSize(), 0, address, (int) address.byteSize());
            var _ = (int) function("close", JAVA_INT, JAVA_INT).invokeExact(descriptor);
            if (sent < 0) {
                throw new IOException(socket + " does not take the message");
            }
        } catch (IOException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("the C library cannot be called", e);
        }
    }

    private static MemorySegment bytes(Arena arena, String text) {
        return arena.allocateFrom(JAVA_BYTE, text.getBytes(StandardCharsets.UTF_8));
    }

    private static MethodHandle function(String name, MemoryLayout result, MemoryLayout... arguments) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name),
                FunctionDescriptor.of(result, arguments));
    }
}
