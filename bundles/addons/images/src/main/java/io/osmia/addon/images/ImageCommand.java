package io.osmia.addon.images;

import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Command;
import io.osmia.client.plugin.Invocation;
import io.osmia.client.plugin.Syntax;
import io.osmia.wire.swarmkit.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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
    private final TagChecks checks = new TagChecks(Duration.ofMinutes(1));

    @Override
    public Syntax syntax() {
        return Syntax.group("image", "Find newer images.",
                Syntax.command("outdated", "List the services whose tag has a newer image.", this::list)
                        .flag("--cached", "Ask no registry, and show the results of the last checks.").listing());
    }

    private void list(Invocation call) {
        OsmiaClient reader = Objects.requireNonNullElse(plugin, call.client());
        TagChecks.Known known = call.isSet("--cached") ? TagChecks.stored(reader)
                : checks.check(reader, visible(call, reader), reader.services().list());
        call.table(List.of("Service", "Image", "Age", "Running", "Newest", "Update"),
                known.byKey().isEmpty() ? List.of() : rows(call, reader, known));
        if (!call.isSet("--cached")) {
            call.client().services().list().forEach(service -> warnIfUnpinned(call, service));
        }
    }

    /** Otherwise a service that was deployed during an outage of its registry would look up to date. */
    private static void warnIfUnpinned(Invocation call, Service service) {
        String name = service.getSpec().getAnnotations().getName();
        String image = service.getSpec().getTask().getContainer().getImage();
        if (image.matches("(?!localhost/|sha256:|(docker\\.io/)?osmia/host)[^@]+")) {
            call.warn(name + " has no digest, and is not checked; if its image is from a registry, run"
                    + " 'osmia service update " + name + " --image " + image + "'");
        }
    }

    /** The specs come from the reader, because those of a viewer lack their credentials. */
    private static List<Service> visible(Invocation call, OsmiaClient reader) {
        Set<String> ids = call.client().services().list().stream().map(Service::getId).collect(Collectors.toSet());
        return reader.services().list().stream().filter(service -> ids.contains(service.getId())).toList();
    }

    private static List<List<String>> rows(Invocation call, OsmiaClient reader, TagChecks.Known known) {
        Map<String, String> cluster = reader.clusters().list().getFirst().getSpec().getAnnotations().getLabelsMap();
        Map<String, Attempt> attempts = Attempt.byService(reader);
        Set<String> errors = new TreeSet<>();
        List<List<String>> rows = new ArrayList<>();
        for (Service service : visible(call, reader)) {
            PinnedImage.of(service.getSpec()).ifPresent(image -> {
                TagState tag = known.of(image.tag());
                if (tag.failures() > 0) {
                    errors.add(image.tag().name() + " could not be checked: " + tag.error());
                }
                if (tag.isOutdated(image.digest())) {
                    String update = Optional.ofNullable(attempts.get(service.getId()))
                            .flatMap(attempt -> attempt.obstacle(tag.latest()))
                            .orElse(text(Policy.of(service.getSpec(), cluster)));
                    rows.add(List.of(service.getSpec().getAnnotations().getName(), image.tag().name(),
                            tag.age(image.digest(), Instant.now()), abbreviated(image.digest()),
                            abbreviated(tag.latest()), update));
                }
            });
        }
        errors.forEach(call::warn);
        rows.sort(Comparator.comparing(List::getFirst));
        return rows;
    }

    private static String text(Policy policy) {
        return policy.action() == Policy.Action.DEPLOY ? "automatic: " + policy.schedule() : "manual";
    }

    private static String abbreviated(String digest) {
        return digest.replaceFirst(".*:(.{12}).*", "$1");
    }
}
