package io.osmia.addon.images;

import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Command;
import io.osmia.client.plugin.Invocation;
import io.osmia.client.plugin.Syntax;
import io.osmia.wire.swarmkit.Service;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;

/** {@code osmia image outdated}. */
@Component
public final class ImageCommand implements Command {

    /** Has the cluster's logins and the stored answers. A caller gets only the rows of the services that it sees. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    volatile @Nullable OsmiaClient plugin;

    /** Each role may run the command, and must not use up the cluster's requests at a registry. */
    private final TagChecks checks = new TagChecks(Duration.ofMinutes(1), true, System::nanoTime);

    @Override
    public Syntax syntax() {
        return Syntax.group("image", "Find newer images.",
                Syntax.command("outdated", "List the services whose tag has a newer image, or a higher version.",
                        this::list)
                        .flag("--cached", "Do not query registries; show the results of the last checks.").listing());
    }

    private void list(Invocation call) {
        OsmiaClient reader = Objects.requireNonNullElse(plugin, call.client());
        if (call.isSet("--cached") && TagChecks.stored(reader).byKey().isEmpty()) {
            call.table(OutdatedTable.COLUMNS, List.of()); // the dashboard asks often, and a survey reads all services
            return;
        }
        Survey survey = Survey.of(reader, InstantSource.system());
        List<Service> visible = visible(call, survey);
        TagChecks.Known known =
                call.isSet("--cached") ? TagChecks.stored(reader) : checks.check(reader, survey, visible);
        Attempts attempts = new Attempts(reader);
        OutdatedTable table = new OutdatedTable(survey, known, attempts, UpdateGroup.all(survey, known));
        table.errors(visible).forEach(call::warn);
        // Scripts pull the same tag again for each name, which a service with only a higher version does not need.
        call.table(OutdatedTable.COLUMNS, table.rows(visible, !call.isSet("--quiet")));
        if (!call.isSet("--cached")) {
            visible.forEach(service -> warnIfUnpinned(call, service));
        }
    }

    /** Otherwise a service that was deployed during an outage of its registry would look up to date. */
    private static void warnIfUnpinned(Invocation call, Service service) {
        String name = Services.name(service);
        String image = Services.image(service);
        if (image.matches("(?!localhost/|sha256:|(docker\\.io/)?osmia/host)[^@]+")) {
            call.warn(name + " has no digest, and is not checked; if its image is from a registry, run"
                    + " 'osmia service update " + name + " --image " + image + "'");
        }
    }

    /** The specs come from the reader, because those of a viewer lack their credentials. */
    private static List<Service> visible(Invocation call, Survey survey) {
        Set<String> ids = call.client().services().list().stream().map(Service::getId).collect(Collectors.toSet());
        return survey.services().stream().filter(service -> ids.contains(service.getId())).toList();
    }
}
