package io.osmia.control.internal;

import static io.osmia.settings.node.NodeSetting.AVAILABILITY;
import io.osmia.control.Founded;
import io.osmia.roles.Leadership;
import io.osmia.roles.ManagerRole;
import io.osmia.roles.RootKeyMaterial;
import io.osmia.settings.node.NodeSettings;
import io.osmia.store.Store;
import io.osmia.store.StoreException;
import io.osmia.store.loop.Trouble;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.bundle.Capability;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the cluster's initial objects at the start of each leadership, then registers the {@link Founded} service.
 * Waits for the commit on its own thread, so that the thread that registers the leadership is not blocked.
 */
@Component(service = {}, immediate = true)
@Capability(namespace = "osgi.service", attribute = "objectClass:List<String>=\"io.osmia.control.Founded\"", effective = "active")
public final class Bootstrap {

    private static final Logger LOG = LoggerFactory.getLogger(Bootstrap.class);
    private static final Runnable OVER = () -> {};
    private static final long PAUSE_MILLIS = 1_000;

    private final BundleContext context;
    private final Store store;
    private final long term;
    private final InitialObjects founding;

    private final CountDownLatch over = new CountDownLatch(1);

    /** Unregisters the {@link Founded} service; null before it is registered. */
    private final AtomicReference<@Nullable Runnable> retraction = new AtomicReference<>();

    @Activate
    public Bootstrap(
            BundleContext context,
            @Reference Leadership leadership,
            @Reference ManagerRole manager,
            @Reference NodeSettings settings,
            @Reference RootKeyMaterial root,
            @Reference Store store) {
        this.context = context;
        this.store = store;
        term = leadership.term();
        founding = new InitialObjects(manager.clusterId(), manager.nodeId(), settings.get(AVAILABILITY), root);
        Thread.ofVirtual().name("control-bootstrap").start(this::run);
    }

    private void run() {
        Trouble trouble = new Trouble();
        try {
            while (!founded(trouble)) {
                if (over.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                    return;
                }
            }
            announce();
        } catch (IllegalStateException impossible) {
            LOG.error(
                    "the cluster cannot be initialized, so this manager accepts no commands until it is restarted: {}",
                    impossible.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Makes one attempt. A refusal of the store, such as a full disk, may end later in the same leadership. */
    private boolean founded(Trouble trouble) {
        try {
            store.update(term, founding::carryOut);
            return true;
        } catch (StoreException refused) {
            if (over.getCount() > 0 && trouble.begins(String.valueOf(refused.getMessage()))) {
                LOG.warn(
                        "the leader cannot initialize the cluster's state, and accepts no commands until it can;"
                                + " retrying every second: {}",
                        refused.getMessage());
            }
            return false;
        }
    }

    private void announce() {
        ServiceRegistration<Founded> registration = context.registerService(Founded.class, new Founded() {}, null);
        if (!retraction.compareAndSet(null, registration::unregister)) {
            registration.unregister();
        }
    }

    @Deactivate
    void end() {
        over.countDown();
        Runnable retract = retraction.getAndSet(OVER);
        if (retract != null) {
            retract.run();
        }
    }
}
