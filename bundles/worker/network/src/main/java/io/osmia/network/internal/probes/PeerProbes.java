package io.osmia.network.internal.probes;

import io.osmia.network.internal.facts.KnownNetwork;
import io.osmia.network.internal.facts.SilentNodes;
import io.osmia.network.internal.kernel.EchoSocket;
import io.osmia.network.internal.overlay.Gateway;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a {@link SilenceDetector} for each kind of network on a thread of its own, while this node has peers. Its methods are for one thread. */
public final class PeerProbes {

    private static final Logger LOG = LoggerFactory.getLogger(PeerProbes.class);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final Consumer<SilentNodes> listener;
    private volatile Peers plain = Peers.of(List.of());
    private volatile Peers encrypted = plain;
    private @Nullable Thread thread;
    private int gateway;

    /** @param listener gets the silent nodes after each change */
    public PeerProbes(Consumer<SilentNodes> listener) {
        this.listener = listener;
    }

    /** @param generation the socket belongs to the gateway's namespace, so a new gateway needs a new one */
    public void keep(List<KnownNetwork> networks, int generation) throws IOException, InterruptedException {
        plain = peers(networks, false);
        encrypted = peers(networks, true);
        boolean alone = plain.nodes().isEmpty() && encrypted.nodes().isEmpty();
        if (thread != null && (alone || generation != gateway || !thread.isAlive())) {
            stop();
        }
        if (thread == null && !alone) {
            EchoSocket socket = new EchoSocket(Gateway.NAMESPACE);
            thread = Thread.ofPlatform().name("networks-probes").daemon().start(() -> run(socket));
            gateway = generation;
        }
    }

    private static Peers peers(List<KnownNetwork> networks, boolean encrypted) {
        return Peers.of(
                networks.stream().filter(network -> network.encrypted() == encrypted).map(KnownNetwork::ring).toList());
    }

    /** Waits for the next round, and returns whether that took much too long. */
    private static boolean pause() throws InterruptedException {
        long start = System.nanoTime();
        Thread.sleep(PAUSE);
        return System.nanoTime() - start > 2 * PAUSE.toNanos();
    }

    private void run(EchoSocket socket) {
        SilenceDetector ofPlain = new SilenceDetector(socket::send);
        SilenceDetector ofEncrypted = new SilenceDetector(socket::send);
        try (socket) {
            SilentNodes told = SilentNodes.NONE;
            for (boolean late = false;; late = pause()) {
                List<EchoSocket.Packet> packets = socket.receive(10 * SilenceDetector.FLOOD);
                SilentNodes silent = new SilentNodes(ofPlain.round(plain, packets, late),
                        ofEncrypted.round(encrypted, packets, late));
                if (!silent.equals(told)) {
                    listener.accept(silent);
                    told = silent;
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("networks: the probes have stopped");
        } catch (IOException e) {
            LOG.warn("networks: the probes of other nodes have failed, and start again within a minute: {}",
                    e.getMessage());
        } finally {
            listener.accept(SilentNodes.NONE);
        }
    }

    public void stop() {
        if (thread != null) {
            thread.interrupt();
            thread = null;
        }
    }
}
