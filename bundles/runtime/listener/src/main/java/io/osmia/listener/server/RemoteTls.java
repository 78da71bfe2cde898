package io.osmia.listener.server;

import io.netty.handler.ssl.SslContext;
import io.osmia.listener.services.ListenerKind;
import io.osmia.roles.Credentials;
import io.osmia.transport.NativeCrypto;
import io.osmia.transport.OptionalAlpn;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the TLS implementation for each connection to the remote API: the native one while connections are frequent, otherwise
 * the JDK's, which accepts more kinds of keys. The first wave of connections loads the native libraries in the background, so a
 * small cluster never spends memory on them.
 */
public final class RemoteTls implements AutoCloseable {

    /** A wave is this number of connections within {@link #WAVE_TIME}. */
    public static final int WAVE = 24;

    public static final Duration WAVE_TIME = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(RemoteTls.class);

    private final Credentials credentials;
    private final Tls jdk;
    private final LongSupplier nanoTime;
    private final boolean always;

    // guarded by this
    private final Deque<Long> arrivals = new ArrayDeque<>();
    private boolean mayLoad;
    private boolean closed;
    private @Nullable NativeTls loaded;

    /**
     * @param setting value of {@link NativeCrypto#SETTING}; with {@code always} the libraries are loaded at once
     * @param nanoTime like {@link System#nanoTime}
     */
    public RemoteTls(Credentials credentials, String setting, LongSupplier nanoTime) {
        this.credentials = credentials;
        this.jdk = new Tls(credentials, ListenerKind.REMOTE);
        this.nanoTime = nanoTime;
        this.always = setting.equals("always");
        switch (setting) {
            case "auto" -> mayLoad = true;
            case "always" -> load();
            case "never" -> {}
            default ->
                LOG.warn("-D{}={} is not auto, always or never; TLS and signatures use the JDK", NativeCrypto.SETTING,
                        setting);
        }
    }

    public SslContext forNextConnection() {
        NativeTls chosen = choose();
        return chosen == null ? jdk.context() : OptionalAlpn.of(chosen);
    }

    private synchronized @Nullable NativeTls choose() {
        boolean wave = countArrival();
        if (wave && mayLoad) {
            mayLoad = false;
            Thread.ofPlatform().daemon().name("osmia-native-tls").start(this::load);
        }
        return wave || always ? loaded : null;
    }

    /** Whether the connection is part of a wave. */
    private boolean countArrival() {
        long now = nanoTime.getAsLong();
        arrivals.add(now);
        return arrivals.size() == WAVE && now - arrivals.remove() < WAVE_TIME.toNanos();
    }

    private void load() {
        NativeCrypto.load().ifPresentOrElse(
                why -> LOG.info("TLS and signatures use the JDK, since the native libraries cannot be loaded: {}", why),
                this::useNative);
    }

    private synchronized void useNative() {
        if (!closed) {
            loaded = new NativeTls(credentials);
            LOG.info("native libraries for TLS and signatures are loaded");
        }
    }

    /** Call it after the event loops have ended. */
    @Override
    public synchronized void close() {
        closed = true;
        if (loaded != null) {
            loaded.close();
            loaded = null;
        }
    }
}
