package io.osmia.embed.internal;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.ServiceReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Passes the errors and warnings of Felix and Declarative Services to SLF4J. They would print them to standard output. */
final class FrameworkLog extends org.apache.felix.framework.Logger {

    private static final Logger LOG = LoggerFactory.getLogger("org.apache.felix");

    private final BooleanSupplier aborted;

    /**
     * @param aborted whether the node has failed, or was stopped before it was ready. Declarative Services then reports each
     *     component that loses its services during its start; these reports would hide the reason, or look like a fault
     */
    FrameworkLog(BooleanSupplier aborted) {
        this.aborted = aborted;
    }

    @Override
    @SuppressWarnings("rawtypes")
    protected void doLog(
            @Nullable Bundle bundle, @Nullable ServiceReference service, int level, String text,
            @Nullable Throwable cause) {
        write(level == LOG_ERROR ? Level.ERROR : Level.WARN, bundle == null ? text : bundle + ": " + text, cause);
    }

    private void write(Level level, String text, @Nullable Throwable cause) {
        if (aborted.getAsBoolean()) {
            LOG.debug(text, cause);
        } else if (level == Level.ERROR) {
            LOG.error(text, cause);
        } else {
            LOG.warn(text, cause);
        }
    }

    /** The service for Declarative Services, which calls four of the forty methods of a logger. */
    org.osgi.service.log.LoggerFactory factory() {
        Object logger = proxy(org.osgi.service.log.Logger.class, (self, method, args) -> switch (method.getName()) {
            case "isErrorEnabled", "isWarnEnabled" -> true;
            case "error", "warn" -> {
                write(method.getName().equals("error") ? Level.ERROR : Level.WARN, String.valueOf(args[0]),
                        args[args.length - 1] instanceof Throwable cause ? cause : null);
                yield null;
            }
            default -> method.getReturnType() == boolean.class ? false : null;
        });
        return proxy(org.osgi.service.log.LoggerFactory.class, (self, method, args) -> logger);
    }

    private <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (self, method, args) -> method.getDeclaringClass() == Object.class
                        ? method.invoke(this, args)
                        : handler.invoke(self, method, args)));
    }
}
