package io.osmia.executor.process.internal;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/** Sends signals through the C library. This needs no additional process, and supports every signal. */
final class Signals {

    private Signals() {}

    /** Sends the signal if the process still exists; otherwise does nothing. */
    static void send(ProcFs.Identity process, int signal) {
        if (process.pid() > 1 && process.alive()) {
            try {
                int ignored = (int) Native.KILL_FUNCTION.invokeExact((int) process.pid(), signal);
            } catch (Throwable e) {
                throw new IllegalStateException("kill(2) cannot be called", e);
            }
        }
    }

    /**
     * The C function, in a separate class so that it is linked on first use, which saves some milliseconds at startup.
     */
    private static final class Native {
        static final MethodHandle KILL_FUNCTION = Linker.nativeLinker()
                .downcallHandle(
                        Linker.nativeLinker().defaultLookup().find("kill").orElseThrow(),
                        FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
    }
}
