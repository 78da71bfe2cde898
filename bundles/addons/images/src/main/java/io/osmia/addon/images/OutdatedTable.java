package io.osmia.addon.images;

import io.osmia.wire.swarmkit.Service;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The output of {@code image outdated}. Scripts and the dashboard read its columns by position. */
record OutdatedTable(Survey survey, TagChecks.Known known, Attempts attempts, List<UpdateGroup> groups) {

    static final List<String> COLUMNS = List.of("Service", "Image", "Age", "Running", "Newest", "Update", "Tags");

    /** @param higherVersions whether a newer tag alone gives a service a row */
    List<List<String>> rows(List<Service> services, boolean higherVersions) {
        List<List<String>> rows = new ArrayList<>();
        for (Service service : services) {
            PinnedImage.of(service.getSpec()).flatMap(running -> row(service, running, higherVersions))
                    .ifPresent(rows::add);
        }
        rows.sort(Comparator.comparing(List::getFirst));
        return rows;
    }

    private Optional<List<String>> row(Service service, PinnedImage running, boolean higherVersions) {
        Optional<NewImage> image = survey.newImage(service, known);
        String tags = newer(service, running).text();
        if (image.isEmpty() && (tags.isEmpty() || !higherVersions)) {
            return Optional.empty();
        }
        return Optional.of(List.of(Services.name(service), running.tag().name(),
                image.map(next -> next.state().age(running.digest(), survey.now())).orElse("unknown"),
                abbreviated(running.digest()), abbreviated(image.map(NewImage::digest).orElse(running.digest())),
                image.map(next -> update(service, next)).orElse("manual"), tags));
    }

    private String update(Service service, NewImage image) {
        Optional<UpdateGroup> group = UpdateGroup.of(service, groups, attempts);
        Optional<String> failure = new ImageProblems(survey, known, attempts, groups).failure(service, image);
        Optional<String> delay = image.lack().or(() -> group.flatMap(one -> one.delay(survey.now())));
        if (failure.isPresent()) {
            return failure.get();
        }
        if (delay.isPresent()) {
            return "waits: " + delay.get();
        }
        if (Services.isStopped(service) && survey.policy(service).action() == Policy.Action.DEPLOY) {
            return "waits: it is stopped";
        }
        return group.map(one -> "automatic: " + one.timing().scheduleText()).orElse("manual");
    }

    Set<String> errors(List<Service> services) {
        Set<String> errors = new TreeSet<>();
        for (Service service : services) {
            PinnedImage.of(service.getSpec()).ifPresent(running -> {
                PinnedImage.Tag tag = survey.followed(service, known).orElse(running).tag();
                NewerVersions newer = newer(service, running);
                if (known.of(tag).failures() > 0) {
                    errors.add(tag.name() + " could not be checked: " + known.of(tag).error());
                } else if (newer.failures() > 0) {
                    errors.add(running.tag().name() + " could not be checked for newer tags: " + newer.error());
                }
            });
        }
        return errors;
    }

    private NewerVersions newer(Service service, PinnedImage running) {
        return survey.policy(service).tags() == Policy.Tags.SAME ? NewerVersions.NONE : known.of(running.tag()).newer();
    }

    private static String abbreviated(String digest) {
        return digest.replaceFirst(".*:(.{12}).*", "$1");
    }
}
