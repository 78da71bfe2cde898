package io.osmia.plugins.internal;

import io.osmia.api.notification.Problem;
import io.osmia.api.notification.ProblemReports;
import io.osmia.plugins.internal.framework.PluginNames.Clash;
import io.osmia.roles.loops.Ticker;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.StoredAlerts;
import io.osmia.store.Table;
import io.osmia.store.Teams;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Relates the names that two plugins share to the cluster: the leader reports them, and stored objects may depend on them. */
@Component(service = {}, immediate = true)
public final class NameClashes {

    /** Problem: two plugins offer the same name, so one of them is not used. */
    private static final String PLUGIN_NAME_CLASH = "plugin-name-clash";

    private final Ticker ticker;

    @Activate
    public NameClashes(@Reference PluginWatch plugins, @Reference ProblemReports reports) {
        ticker = new Ticker("plugin-names", Duration.ofSeconds(5), () -> {
            plugins.awaitStart();
            reports.report("plugin-names", problems(plugins.clashes()));
        });
    }

    private static List<Problem> problems(List<Clash> clashes) {
        return clashes.stream()
                .collect(Collectors.groupingBy(clash -> clash.jar().name(), TreeMap::new,
                        Collectors.mapping(Clash::text, Collectors.joining(", and ", "The plugin ", "."))))
                .entrySet().stream()
                .map(plugin -> Problem.warning(PLUGIN_NAME_CLASH, "plugin", "", plugin.getKey(), plugin.getValue())
                        .next("Build the plugin with another name, or remove it.",
                                "osmia plugin remove --all " + plugin.getKey()))
                .toList();
    }

    /** A stored object that was written for the present owner of the name. */
    static Optional<String> user(View view, Clash clash) {
        String name = clash.name();
        Stream<String> users = switch (clash.kind()) {
            case SECRETS -> view.find(Table.SECRETS, By.ALL).stream().map(Secret::getSpec)
                    .filter(spec -> spec.getDriver().getName().equals(name))
                    .map(spec -> "secret " + spec.getAnnotations().getName());
            case NOTIFIER -> StoredAlerts.all(view).values().stream().filter(alert -> alert.getNotifier().equals(name))
                    .map(alert -> "alert " + alert.getName());
            case CONSTRAINT -> services(view, spec -> spec.getTask().getPlacement().getConstraintsList().stream()
                    .anyMatch(constraint -> constraint.strip().regionMatches(true, 0, name, 0, name.length())));
            case METRIC -> services(view,
                    spec -> Stream.of(spec.getAnnotations().getLabelsOrDefault("osmia.autoscale", "").split("[,=\\s]+"))
                            .anyMatch(name::equals));
            case ADMISSION -> Teams.all(view).stream().map(team -> "team " + team.getName());
            case CONTROLLER ->
                RecordKind.PLUGIN_SETTINGS.get(view, clash.other().name()).getValuesMap().keySet().stream()
                        .map(key -> "the setting " + key);
            // Any strategy or filter works for any service, and an executor has to find the workloads of its kind.
            case STRATEGY, FILTER, EXECUTOR, COMMAND, DNS -> Stream.empty();
        };
        return users.findFirst();
    }

    private static Stream<String> services(View view, Predicate<ServiceSpec> uses) {
        return view.find(Table.SERVICES, By.ALL).stream().map(Service::getSpec).filter(uses)
                .map(spec -> "service " + spec.getAnnotations().getName());
    }

    @Deactivate
    void close() {
        ticker.close();
    }
}
