package io.osmia.addon.images;

import io.osmia.wire.swarmkit.Service;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The services that get new images together or not at all.
 *
 * @param initiator the member whose policy asks for the update
 * @param members in start order
 */
record UpdateGroup(Member initiator, List<Member> members) {

    record Member(Service service, Policy policy, NewImage image) {

        String name() {
            return Services.name(service);
        }
    }

    /**
     * A group for each outdated service with the action {@code deploy}, so groups can overlap. Dependencies come first: the restart
     * of a database must not fall into the observation of its client. Jobs come last, so that they move with their services.
     */
    static List<UpdateGroup> all(Survey survey, TagChecks.Known known) {
        List<UpdateGroup> groups = new ArrayList<>();
        for (Service service : survey.services()) {
            Policy policy = survey.policy(service);
            if (policy.action() == Policy.Action.DEPLOY && !Services.isStopped(service)) {
                survey.newImage(service, known)
                        .ifPresent(image -> groups.add(around(new Member(service, policy, image), survey, known)));
            }
        }
        groups.sort(Comparator.comparing(group -> group.initiator.service(),
                Comparator.comparing(Services::isJob).thenComparingInt(survey.dependencies()::depth)));
        return groups;
    }

    private static UpdateGroup around(Member initiator, Survey survey, TagChecks.Known known) {
        List<Member> members = new ArrayList<>(List.of(initiator));
        Set<String> ids = new HashSet<>(Set.of(initiator.service().getId()));
        for (int i = 0; i < members.size(); i++) {
            Member member = members.get(i);
            for (Service other : survey.dependencies().linked(member.service())) {
                Optional<NewImage> image = Services.tag(other).equals(Services.tag(member.service()))
                        ? Optional.of(member.image())
                        : survey.newImage(other, known);
                if (image.isPresent() && !Services.runs(other, image.get().digest()) && ids.add(other.getId())) {
                    members.add(new Member(other, survey.policy(other), image.get()));
                }
            }
        }
        members.sort(Comparator.comparingInt(member -> survey.dependencies().depth(member.service())));
        return new UpdateGroup(initiator, List.copyOf(members));
    }

    /** The group that the service initiates, or else the first that takes it along. */
    static Optional<UpdateGroup> of(Service service, List<UpdateGroup> groups, Attempts attempts) {
        return groups.stream().filter(group -> group.initiator.service().getId().equals(service.getId())).findFirst()
                .or(() -> groups.stream()
                        .filter(group -> group.has(Services.name(service)) && group.veto(attempts).isEmpty())
                        .findFirst());
    }

    String stack() {
        return Services.stack(initiator.service());
    }

    boolean has(String name) {
        return members.stream().anyMatch(member -> member.name().equals(name));
    }

    /** The policy whose schedule applies. The own schedule of any member precedes the cluster's. */
    Policy timing() {
        return Stream.concat(Stream.of(initiator), members.stream())
                .filter(member -> !Services.label(member.service(), Policy.SCHEDULE).isEmpty()).findFirst()
                .orElse(initiator).policy();
    }

    /** Why the group needs a person or another image. */
    Optional<String> veto(Attempts attempts) {
        for (Member member : members) {
            Optional<String> veto = veto(member, attempts.of(member.service()));
            if (veto.isPresent()) {
                return Optional.of("it is only updated together with " + member.name() + ", which " + veto.get());
            }
        }
        return Optional.empty();
    }

    private static Optional<String> veto(Member member, Attempt last) {
        Service service = member.service();
        if (Services.isStopped(service)) {
            return Optional.of("is stopped");
        }
        if (PinnedImage.of(service.getSpec()).isEmpty()) {
            return Optional.of("follows no tag");
        }
        if (last.rejects(member.image())) {
            return Optional.of("was rolled back from its newer image");
        }
        return Policy.veto(service.getSpec(), !member.image().tag().name().equals(Services.tag(service)));
    }

    /** Why the group has to wait for one of its images. */
    Optional<String> delay(Instant now) {
        for (Member member : members) {
            NewImage image = member.image();
            Instant mature = image.firstSeen().plus(member.policy().minAge());
            if (image.lack().isPresent()) {
                return image.lack();
            }
            if (member.policy().minAge().isPositive() && mature.isAfter(now)) {
                return Optional
                        .of(image.tag().name() + " reaches its minimum age at "
                                + mature.truncatedTo(ChronoUnit.SECONDS));
            }
        }
        return Optional.empty();
    }
}
