package io.osmia.listener.services;

import io.grpc.BindableService;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.osmia.listener.calls.MalformedRequests;
import io.osmia.roles.Channels;
import io.osmia.roles.Membership;
import io.osmia.roles.ReadBarrier;
import io.osmia.roles.Readiness;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.ControlGrpc;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The gRPC services that are registered at this moment. They come and go while the listeners stay.
 *
 * <p>Reads take no locks; changes come from the threads of the service registry.
 */
@Component(service = Services.class)
public final class Services {

    private static final Logger LOG = LoggerFactory.getLogger(Services.class);

    /** One registered service. */
    public record Offer(BindableService service, ServerServiceDefinition definition, Object listener) {

        String name() {
            return definition.getServiceDescriptor().getName();
        }
    }

    private final List<Runnable> watchers = new CopyOnWriteArrayList<>();
    private volatile List<Offer> offers = List.of(); // replaced under this object's lock
    private final OptionalService<Store> store = new OptionalService<>();
    private final OptionalService<Readiness> readiness = new OptionalService<>();
    private final OptionalService<Membership> membership = new OptionalService<>();
    private final OptionalService<Channels> channels = new OptionalService<>();
    private final OptionalService<ReadBarrier> barrier = new OptionalService<>();
    private final CatchingUp catchingUp = new CatchingUp(this::changed);

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    public void addService(BindableService service, Map<String, Object> properties) {
        Object listener = properties.getOrDefault(ListenerKind.PROPERTY, "both");
        ListenerKind.LOCAL.offers(listener);
        Offer offer = new Offer(service, MalformedRequests.of(service.bindService()), listener);
        synchronized (this) {
            List<Offer> more = new ArrayList<>(offers);
            more.add(offer);
            offers = List.copyOf(more);
        }
        LOG.debug("{} is offered", offer.name());
        changed();
    }

    public void removeService(BindableService service) {
        synchronized (this) {
            offers = offers.stream().filter(offer -> offer.service() != service).toList();
        }
        LOG.debug("{} is gone", service.getClass().getName());
        changed();
    }

    /** Optional, because the store may itself be waiting for the address of the listeners. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    public void addStore(Store present) {
        store.comes(present);
    }

    public void removeStore(Store gone) {
        store.goes(gone);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    public void addReadiness(Readiness present) {
        readiness.comes(present);
    }

    void removeReadiness(Readiness gone) {
        readiness.goes(gone);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    public void addMembership(Membership present) {
        membership.comes(present);
    }

    void removeMembership(Membership gone) {
        membership.goes(gone);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    public void addChannels(Channels present) {
        channels.comes(present);
    }

    void removeChannels(Channels gone) {
        channels.goes(gone);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    public void addBarrier(ReadBarrier present) {
        barrier.comes(present);
        catchingUp.begin(present);
    }

    void removeBarrier(ReadBarrier gone) {
        catchingUp.end(gone);
        barrier.goes(gone);
    }

    public Optional<Membership> membership() {
        return membership.service();
    }

    public Optional<Channels> channels() {
        return channels.service();
    }

    public Optional<ReadBarrier> barrier() {
        return barrier.service();
    }

    /** Why this manager accepts no changes; empty when it does. */
    Optional<String> trouble() {
        return readiness.service().flatMap(Readiness::trouble);
    }

    public Optional<Store> store() {
        return store.service();
    }

    /** The services of a listener; of several with the same name the first counts. */
    public List<Offer> offers(ListenerKind reach) {
        return offers.stream().filter(offer -> reach.offers(offer.listener())).toList();
    }

    /** Finds a service of a listener by its name. */
    public Optional<ServerServiceDefinition> find(ListenerKind reach, String name) {
        for (Offer offer : offers) {
            if (offer.name().equals(name) && reach.offers(offer.listener())) {
                return Optional.of(offer.definition());
            }
        }
        return Optional.empty();
    }

    /**
     * Finds a method at a listener. The methods of one service may be spread over several registered services.
     *
     * @param fullMethod service name and method name, as in gRPC
     */
    public Optional<ServerMethodDefinition<?, ?>> method(ListenerKind reach, String service, String fullMethod) {
        for (Offer offer : offers) {
            if (offer.name().equals(service) && reach.offers(offer.listener())) {
                ServerMethodDefinition<?, ?> method = offer.definition().getMethod(fullMethod);
                if (method != null) {
                    return Optional.of(method);
                }
            }
        }
        return Optional.empty();
    }

    private void changed() {
        watchers.forEach(Runnable::run);
    }

    /**
     * Whether this manager can answer reads: its store has caught up and has the cluster object. Also true when there
     * is no store.
     */
    public boolean knowsCluster() {
        return catchingUp.isDone() && store().map(present -> present.view().count(Table.CLUSTERS) > 0).orElse(true);
    }

    /** Whether a listener can answer calls of the Control service: it is registered, and the cluster is known. */
    boolean servesControl(ListenerKind reach) {
        return find(reach, ControlGrpc.SERVICE_NAME).isPresent() && knowsCluster();
    }

    /** Calls the watcher after each change, on the thread of the change. */
    void watch(Runnable watcher) {
        watchers.add(watcher);
    }

    void unwatch(Runnable watcher) {
        watchers.remove(watcher);
    }
}
