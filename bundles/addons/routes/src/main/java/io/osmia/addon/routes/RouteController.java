package io.osmia.addon.routes;

import io.osmia.api.secrets.DnsRecords;
import io.osmia.client.Event;
import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Controller;
import io.osmia.client.plugin.ControllerContext;
import io.osmia.client.plugin.Records;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Service;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.Designate;

/** Watches the services, the secrets and the cluster, and gives the {@link RouteLoop} a pass at each change and each second. */
@Component
@Designate(ocd = Settings.class)
public final class RouteController implements Controller {

    /** The keys that the first run creates. */
    record Keys(String account, LocalCa local) {}

    @Reference(policy = ReferencePolicy.DYNAMIC)
    volatile List<DnsRecords> vendors = List.of();

    private final Settings settings;
    private final AcmeProvider provider;
    private final Semaphore wakeUps = new Semaphore(0);
    private final AtomicBoolean outdated = new AtomicBoolean();

    @Activate
    public RouteController(Settings settings, @Reference AcmeProvider provider) {
        this.settings = settings;
        this.provider = provider;
    }

    @Override
    public String name() {
        return "routes";
    }

    @Override
    public void run(ControllerContext context) throws Exception {
        if (!settings.enabled()) {
            return;
        }
        OsmiaClient client = context.client().linearizable();
        Keys keys = keys(client);
        try (AcmeOrders acme = new AcmeOrders(settings, keys.account(),
                () -> Stream.concat(Stream.of(new Rfc2136(settings)), vendors.stream()).toList());
                Certificates certificates = new Certificates(Certificates.Storage.in(client), settings, acme,
                        keys.local(), wakeUps::release);
                RouteChecks checks = new RouteChecks();
                Stream<Event<Service>> services = client.services().watch();
                Stream<Event<Cluster>> clusters = client.clusters().watch();
                Stream<Event<Secret>> secrets = client.secrets().watch()) {
            Set<String> routed = new HashSet<>();
            List<Future<?>> watches = List.of(follow(services, service -> matters(service, routed)),
                    follow(clusters, _ -> true), follow(secrets, event -> RouteTable.isOwn(event.object())));
            RouteLoop loop =
                    new RouteLoop(context, settings, acme, certificates, checks, keys.local().validNow().root());
            RouteTable table = RouteTable.read(client);
            while (watches.stream().noneMatch(Future::isDone)) {
                loop.pass(table, provider);
                if (wakeUps.tryAcquire(1, TimeUnit.SECONDS)) {
                    // The changes of one deployment become one reload of the proxies.
                    client.sleep(Duration.ofMillis(100));
                    wakeUps.drainPermits();
                }
                if (outdated.getAndSet(false) || table.dependsOnTasks()) {
                    table = RouteTable.read(client);
                }
            }
            throw new IllegalStateException("the watch of services, secrets or the cluster has ended");
        } finally {
            // Tasks keep their last values. A later leadership of this node must not begin with outdated ones.
            provider.publish(Map.of());
        }
    }

    /** @param routed the ids of the services that have mattered so far */
    private static boolean matters(Event<Service> event, Set<String> routed) {
        Service service = event.object();
        boolean matters = RouteTable.isProxy(service) || !ServiceRoute.of(service).isEmpty()
                || !ServiceRoute.removed(service).isEmpty()
                || !LabelRouter.labels(service).isEmpty();
        boolean mattered = routed.remove(service.getId());
        if (matters && event.action() != Event.Action.REMOVED) {
            routed.add(service.getId());
        }
        return matters || mattered;
    }

    private <T> Future<?> follow(Stream<T> events, Predicate<T> matters) {
        return CompletableFuture.runAsync(() -> events.filter(matters).forEach(_ -> {
            outdated.set(true);
            wakeUps.release();
        }), Thread.ofVirtual().name("routes-watch")::start);
    }

    private static Keys keys(OsmiaClient client) throws IOException {
        Records<Keys> records = new Records<>(client, "routes.keys", Keys.class, true)
                .register("keys of the ACME account and of the local CA");
        if (records.all().isEmpty()) {
            records.put("", new Keys(Pem.newKey(), LocalCa.create()));
        }
        return records.all().getFirst();
    }
}
