package io.osmia.monitoring.internal.alerts;

import io.osmia.api.notification.DeliveryException;
import io.osmia.api.notification.Notification;
import io.osmia.api.notification.Notifier;
import io.osmia.api.notification.Problem;
import io.osmia.api.notification.Receiver;
import io.osmia.model.ClusterName;
import io.osmia.monitoring.internal.ProblemMessages;
import io.osmia.pluginhost.InstalledPlugin;
import io.osmia.pluginhost.PluginFault;
import io.osmia.pluginhost.PluginHost;
import io.osmia.roles.PluginConfiguration;
import io.osmia.store.By;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.text.ErrorText;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.Alert;
import io.osmia.wire.osmia.Concern;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;

/** Calls the notifiers under containment, and keeps secrets and the addresses of alerts out of their errors. Thread-safe; all calls block. */
final class Notifiers implements Courier.Sender, AutoCloseable {

    private final PluginHost<Notifier> host;
    private final Store store;
    private final PluginConfiguration configuration;

    /** By the id of its registration, whether a notifier needs an address. */
    private final Map<Long, Boolean> needsAddress = new ConcurrentHashMap<>();

    Notifiers(BundleContext context, Store store, PluginConfiguration configuration) {
        this.host = new PluginHost<>(context, Notifier.class, Notifier::name, Duration.ofSeconds(30));
        this.store = store;
        this.configuration = configuration;
    }

    /** The alerts of the notifiers that need no address. */
    List<Alert> ownAlerts() {
        return host.loaded().stream()
                .filter(plugin -> !needsAddress.computeIfAbsent(plugin.serviceId(), _ -> needsAddress(plugin)))
                .map(plugin -> Alert.newBuilder().setName(plugin.name()).setNotifier(plugin.name()).setEvents(true)
                        .build())
                .toList();
    }

    private boolean needsAddress(InstalledPlugin<Notifier> plugin) {
        try {
            return host.call(plugin, Notifier::needsAddress);
        } catch (PluginFault fault) {
            return false; // its deliveries show whether it works
        }
    }

    void load(Alert alert) {
        var _ = host.named(alert.getNotifier());
    }

    /** Asks the notifier whether it can serve the alert. */
    void check(Alert alert) throws DeliveryException {
        call(alert, notifier -> notifier.objection(receiver(alert)).map(DeliveryException::new));
    }

    @Override
    public void send(Alert alert, Outbox.News news, List<Notification.Event> events) throws DeliveryException {
        String cluster = store.view().find(Table.CLUSTERS, By.ALL).stream()
                .map(one -> ClusterName.of(one).isEmpty() ? one.getId() : ClusterName.of(one)).findFirst().orElse("");
        Notification notification = new Notification(cluster, problems(news.begun()), problems(news.ended()),
                problems(news.lasting()), events, problems(news.superseded()));
        call(alert, notifier -> {
            try {
                notifier.deliver(receiver(alert), notification);
                return Optional.empty();
            } catch (DeliveryException e) {
                return Optional.of(e);
            }
        });
    }

    private void call(Alert alert, PluginHost.Call<Notifier, Optional<DeliveryException>> call)
            throws DeliveryException {
        InstalledPlugin<Notifier> plugin = host.named(alert.getNotifier()).orElseThrow(() -> new DeliveryException(
                "this manager has no notifier '" + alert.getNotifier() + "'; 'osmia plugin ls' lists the plugins"));
        Optional<DeliveryException> failure;
        try {
            failure = host.call(plugin, alert.getName(), notifier -> {
                try {
                    return call.on(notifier);
                } catch (RuntimeException e) {
                    throw new PluginFault(plugin, "failed: " + shown(e.toString(), alert), null);
                }
            });
        } catch (PluginFault fault) {
            throw new DeliveryException(shown(fault.getMessage(), alert));
        }
        if (failure.isPresent()) {
            throw new DeliveryException(shown(failure.get().getMessage(), alert), failure.get().retryAfter());
        }
    }

    private String shown(@Nullable String error, Alert alert) {
        String text = configuration.withoutSecrets(String.valueOf(error));
        return VisibleText.line(ErrorText
                .shortened(alert.getAddress().isEmpty() ? text : text.replace(alert.getAddress(), "(the address)")));
    }

    private static Receiver receiver(Alert alert) {
        return new Receiver(alert.getName(), alert.getAddress(), alert.getOptionsMap());
    }

    private static List<Problem> problems(List<Concern> problems) {
        return problems.stream().map(ProblemMessages::toProblem).toList();
    }

    @Override
    public void close() {
        host.close();
    }
}
