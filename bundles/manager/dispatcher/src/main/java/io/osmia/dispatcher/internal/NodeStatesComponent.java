package io.osmia.dispatcher.internal;

import io.osmia.roles.NodeStatesReset;
import java.util.concurrent.CompletableFuture;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Registers {@link NodeStatesReset} while the dispatcher runs. */
@Component(immediate = true)
public final class NodeStatesComponent {

    private final CompletableFuture<ServiceRegistration<NodeStatesReset>> registration = new CompletableFuture<>();

    @Activate
    public NodeStatesComponent(@Reference DispatcherComponent dispatcher, BundleContext context) {
        dispatcher.afterReset(() -> registration
                .complete(context.registerService(NodeStatesReset.class, new NodeStatesReset() {}, null)));
    }

    @Deactivate
    void stop() {
        registration.thenAccept(ServiceRegistration::unregister);
    }
}
