package io.osmia.itests.chaos;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Optional;

/** A mount through the kernel's {@code /dev/fuse}: the requests of programs come in, and replies go out. Needs root. */
final class FuseDevice {

    static final Path PATH = Path.of("/dev/fuse");

    /** Size limit of the data in one request. */
    static final int GREATEST_WRITE = 128 << 10;

    private static final int READ_WRITE_CLOSE_ON_EXEC = 02000002;
    private static final int FORCE_AND_DETACH = 3;

    private static final MethodHandle OPEN = function("open", JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle CLOSE = function("close", JAVA_INT, JAVA_INT);
    private static final MethodHandle READ = function("read", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
    private static final MethodHandle WRITE = function("write", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
    private static final MethodHandle MOUNT =
            function("mount", JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS);
    private static final MethodHandle UNMOUNT = function("umount2", JAVA_INT, ADDRESS, JAVA_INT);

    private final Path folder;
    private final int descriptor;
    private final ByteBuffer in = buffer();
    /* Guarded by this. */
    private final ByteBuffer out = buffer();
    private volatile boolean mounted = true;

    /**
     * A request of the kernel; see its {@code fuse.h}.
     *
     * @param body valid until the next request is read
     */
    record Request(int operation, long id, long inode, ByteBuffer body) {}

    FuseDevice(Path folder) throws IOException {
        this.folder = folder;
        descriptor = (int) call(OPEN, text(PATH), READ_WRITE_CLOSE_ON_EXEC);
        String options = "fd=" + descriptor + ",rootmode=40000,user_id=0,group_id=0,allow_other";
        if (descriptor < 0 || call(MOUNT, text("faulty"), text(folder), text("fuse"), 0L, text(options)) != 0) {
            throw new IOException(folder + " cannot be mounted through " + PATH);
        }
    }

    /** Waits for the next request; empty once the folder is unmounted. Called by one thread. */
    Optional<Request> next() {
        while (mounted) {
            int length = (int) call(READ, descriptor, MemorySegment.ofBuffer(in), (long) in.capacity());
            if (length > 0) {
                ByteBuffer body = in.slice(40, length - 40).order(ByteOrder.nativeOrder());
                return Optional.of(new Request(in.getInt(4), in.getLong(8), in.getLong(16), body));
            }
        }
        synchronized (this) {
            call(CLOSE, descriptor);
        }
        return Optional.empty();
    }

    /** @param error 0, or the number of an error */
    synchronized void reply(long id, int error, ByteBuffer body) {
        if (mounted) {
            out.clear().putInt(16 + body.remaining()).putInt(-error).putLong(id).put(body).flip();
            call(WRITE, descriptor, MemorySegment.ofBuffer(out), (long) out.limit());
        }
    }

    /** Fails all open files and waiting requests. */
    synchronized void unmount() {
        if (mounted) {
            mounted = false;
            call(UNMOUNT, text(folder), FORCE_AND_DETACH);
        }
    }

    private static ByteBuffer buffer() {
        return ByteBuffer.allocateDirect(2 * GREATEST_WRITE).order(ByteOrder.nativeOrder());
    }

    private static MemorySegment text(Object value) {
        return Arena.ofAuto().allocateFrom(value.toString());
    }

    private static MethodHandle function(String name, MemoryLayout result, MemoryLayout... arguments) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name),
                FunctionDescriptor.of(result, arguments));
    }

    private static long call(MethodHandle function, Object... arguments) {
        try {
            return ((Number) function.invokeWithArguments(arguments)).longValue();
        } catch (Throwable e) {
            throw new IllegalStateException("a call to the C library does not fit its declaration", e);
        }
    }
}
