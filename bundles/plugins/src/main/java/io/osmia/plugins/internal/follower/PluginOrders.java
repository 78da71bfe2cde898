package io.osmia.plugins.internal.follower;

import io.grpc.Channel;
import io.osmia.roles.ManagerLink;
import io.osmia.transport.StandingCall;
import io.osmia.wire.osmia.PluginRules;
import io.osmia.wire.osmia.PluginsGrpc;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;

/**
 * The leader's way to this node's plugins, which leads over the connection of the node's session, so that a worker needs no
 * port. Open while there is such a connection and somebody who does what is ordered.
 */
@Component(service = {ManagerLink.class, PluginOrders.class})
public final class PluginOrders implements ManagerLink {

    /** Who does what is ordered. */
    private record Hands(PluginsGrpc.PluginsImplBase plugins, Consumer<PluginRules> rules) {}

    // guarded by this
    private @Nullable Channel manager;
    private @Nullable Hands hands;
    private @Nullable StandingCall attendance;

    @Activate
    public PluginOrders() {}

    /**
     * Orders are taken from now on.
     *
     * @param plugins does them
     * @param rules told what the cluster demands
     */
    public synchronized void serve(PluginsGrpc.PluginsImplBase plugins, Consumer<PluginRules> rules) {
        hands = new Hands(plugins, rules);
        renew();
    }

    /** The connection of this node's session, while there is one. */
    public synchronized Optional<Channel> manager() {
        return Optional.ofNullable(manager);
    }

    public synchronized void serveNoMore() {
        hands = null;
        renew();
    }

    @Override
    public synchronized void up(Channel present) {
        manager = present;
        renew();
    }

    @Override
    public synchronized void down(Channel former) {
        if (former.equals(manager)) {
            manager = null;
            renew();
        }
    }

    private void renew() {
        StandingCall former = attendance;
        attendance = null;
        if (former != null) {
            former.close();
        }
        Channel to = manager;
        Hands by = hands;
        if (to != null && by != null) {
            attendance = OrderStream.begin(to, by.plugins(), by.rules());
        }
    }

    @Deactivate
    public synchronized void stop() {
        manager = null;
        renew();
    }
}
