package io.osmia.addon.images;

import io.osmia.api.notification.Problem;
import io.osmia.wire.swarmkit.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What {@code status} says about the images of services. */
record ImageProblems(Survey survey, TagChecks.Known known, Attempts attempts, List<UpdateGroup> groups) {

    /** Problem: the tag of a service with {@code osmia.auto-update=notify} has a newer image. */
    private static final String IMAGE_OUTDATED = "image-outdated";

    /** Problem: the registry has a higher version than the tag of a service with {@code osmia.auto-update=notify}, or than a tag that gets no patches. */
    private static final String IMAGE_NEWER_TAG = "image-newer-tag";

    /** Problem: the automatic update of an image was rolled back, or could not begin. */
    private static final String IMAGE_UPDATE_FAILED = "image-update-failed";

    /** Problem: a registry has failed three checks in a row, or a service with {@code osmia.auto-update} follows no tag. */
    private static final String IMAGE_UNCHECKED = "image-unchecked";

    /** Publishers add the platforms of a tag one by one, over hours. */
    private static final Duration LONGEST_BUILD = Duration.ofDays(1);

    static Problem stuck(Service service, String error) {
        return warning(IMAGE_UPDATE_FAILED, service, "Its automatic update cannot continue: " + error)
                .next("Check its tasks, and update the service manually.",
                        "osmia service ps " + Services.name(service));
    }

    /** The problem of a service that has a newer image. */
    Optional<Problem> ofImage(Service service) {
        return survey.newImage(service, known).filter(_ -> survey.policy(service).action() != Policy.Action.OFF)
                .flatMap(
                        image -> image.lacking().isEmpty() ? ofComplete(service, image) : ofIncomplete(service, image));
    }

    private Optional<Problem> ofIncomplete(Service service, NewImage image) {
        return image.lack().filter(_ -> image.firstSeen().plus(LONGEST_BUILD).isBefore(survey.now()))
                .map(lack -> warning(IMAGE_UPDATE_FAILED, service, lack + ".")
                        .next("The service keeps running. Choose a tag that is built for your nodes.",
                                "osmia image outdated"));
    }

    private Optional<Problem> ofComplete(Service service, NewImage image) {
        String tag = image.tag().name();
        Optional<UpdateGroup> group = UpdateGroup.of(service, groups, attempts);
        Optional<String> failure = failure(service, image);
        if (failure.isPresent()) {
            List<String> order =
                    group.stream().flatMap(one -> one.members().stream()).map(UpdateGroup.Member::name).toList();
            String advice = order.size() < 2 ? "Run this command to deploy it anyway."
                    : "To deploy it anyway, update these in order: " + String.join(", ", order) + ".";
            String command = group.map(one -> one.members().getFirst())
                    .map(first -> command(first.service(), first.image().tag().name())).orElse(command(service, tag));
            return Optional
                    .of(warning(IMAGE_UPDATE_FAILED, service, "The newer image of " + tag + " is " + failure.get())
                            .next("Fix the cause, or wait for the next image. " + advice, command));
        }
        if (survey.policy(service).action() != Policy.Action.NOTIFY || group.isPresent()) {
            return Optional.empty();
        }
        return PinnedImage.of(service.getSpec()).map(running -> warning(IMAGE_OUTDATED, service,
                tag + " has a newer image. Age of the running image: "
                        + image.state().age(running.digest(), survey.now()) + ".")
                .next("This command deploys it in a rolling update.", command(service, tag)));
    }

    /** Why the automatic update to this image has failed or cannot begin. */
    Optional<String> failure(Service service, NewImage image) {
        return attempts.of(service).failure(image).or(() -> UpdateGroup.of(service, groups, attempts)
                .flatMap(group -> group.veto(attempts)).map(veto -> "held back: " + veto));
    }

    /** The problems of checks that fail, and of higher versions. */
    List<Problem> ofTags(Service service) {
        if (!(PinnedImage.of(service.getSpec()).orElse(null) instanceof PinnedImage image)) {
            return ofUnpinned(service);
        }
        List<Problem> problems = new ArrayList<>();
        Policy policy = survey.policy(service);
        NewerVersions newer = known.of(image.tag()).newer();
        PinnedImage.Tag followed = survey.followed(service, known).orElse(image).tag();
        if (known.of(followed).failures() == TagState.LASTING) {
            problems.add(unchecked(service,
                    followed.name() + " cannot be checked for a newer image: " + known.of(followed).error()));
        } else if (policy.tags() == Policy.Tags.PATCH && newer.failures() == TagState.LASTING) {
            problems.add(unchecked(service, image.tag().name() + " cannot be checked for patches: " + newer.error()));
        } else if (policy.tags() == Policy.Tags.REPORTED && newer.failures() == TagState.LASTING) {
            problems.add(unlisted(service, image.tag(), newer.error()));
        }
        if (policy.tags() == Policy.Tags.PATCH && newer.withoutPatches() && !newer.minor().isEmpty()) {
            problems.add(unpatched(service, image.tag(), newer.minor()));
        }
        if (policy.tags() == Policy.Tags.REPORTED) {
            newer.nearest().ifPresent(version -> problems
                    .add(warning(IMAGE_NEWER_TAG, service,
                            image.tag().name() + " has newer tags: " + newer.text() + ".")
                            .next("Read the release notes, and deploy one. The label " + Policy.TAGS
                                    + "=same turns these reports off.",
                                    command(service, image.tag().withVersion(version).name()))));
        }
        return problems;
    }

    private static Problem unlisted(Service service, PinnedImage.Tag tag, String error) {
        return warning(IMAGE_UNCHECKED, service, tag.name() + " cannot be checked for newer tags: " + error)
                .next("Check for new versions manually. The label " + Policy.TAGS + "=same turns this report off.",
                        "osmia image outdated");
    }

    /** The second number is a patch for PostgreSQL and a new release for other programs, so the user has to decide. */
    private static Problem unpatched(Service service, PinnedImage.Tag tag, String minor) {
        return warning(IMAGE_NEWER_TAG, service,
                tag.name() + " gets no patch updates, because its tags are not MAJOR.MINOR.PATCH. The newest is "
                        + minor + ".")
                .next("Deploy that version, or a tag with only the major version. The label " + Policy.TAGS
                        + "=same turns these reports off.", command(service, tag.withVersion(minor).name()));
    }

    /** The cluster's label also reaches processes and local images, for which this is no fault. */
    private List<Problem> ofUnpinned(Service service) {
        if (Services.label(service, Policy.LABEL).isEmpty() || survey.policy(service).action() == Policy.Action.OFF) {
            return List.of();
        }
        return List.of(warning(IMAGE_UNCHECKED, service,
                "The image cannot be updated automatically: it has no digest from a registry, or it is pinned to a digest.")
                .next("Deploy it by its tag, without a digest, or remove the label " + Policy.LABEL + ".",
                        "osmia service update " + Services.name(service) + " --image " + Services.tag(service)));
    }

    private static Problem unchecked(Service service, String text) {
        return warning(IMAGE_UNCHECKED, service, text)
                .next("The service keeps running. Check the registry and its credentials.", "osmia image outdated");
    }

    private static String command(Service service, String tag) {
        String name = Services.name(service);
        return name.equals("routes_proxy") && tag.equals(Services.tag(service)) ? "osmia route upgrade"
                : "osmia service update " + name + " --image " + tag;
    }

    private static Problem warning(String code, Service service, String text) {
        return Problem.warning(code, "service", service.getId(), Services.name(service), text);
    }
}
