package io.osmia.addon.images;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PolicyTest {

    private static final Map<String, String> DEPLOY = Map.of(Policy.LABEL, "deploy");

    private final ServiceSpec.Builder spec = ServiceSpec.newBuilder();

    @Test
    void updatesBeginOnlyInTheHourAfterADueTime() {
        Policy policy = Policy.of(spec.build(), DEPLOY);

        assertThat(policy.window(Instant.parse("2026-05-02T03:59:59Z"))).isEmpty();
        assertThat(policy.window(Instant.parse("2026-05-02T04:59:00Z")))
                .contains(Instant.parse("2026-05-02T04:00:00Z"));
        assertThat(policy.window(Instant.parse("2026-05-02T05:00:00Z"))).isEmpty();
    }

    @Test
    void aJobIsDeployedOnlyByItsOwnLabel() {
        spec.getReplicatedJobBuilder();
        assertThat(Policy.of(spec.build(), Map.of()).action()).isEqualTo(Policy.Action.OFF);
        assertThat(Policy.of(spec.build(), DEPLOY).action()).isEqualTo(Policy.Action.NOTIFY);

        spec.getAnnotationsBuilder().putAllLabels(DEPLOY);
        assertThat(Policy.of(spec.build(), Map.of()).action()).isEqualTo(Policy.Action.DEPLOY);
    }

    @Test
    void aDigestOfTheAuthorFollowsNoTag() {
        assertThat(tag("web:1@sha256:a", "")).contains("web:1");
        assertThat(tag("web@sha256:a", "web")).contains("web:latest");
        assertThat(tag("web:1", "web:1")).isEmpty();
        assertThat(tag("host:5000/web@sha256:a", "")).isEmpty();
        assertThat(tag("web:1@sha256:a", "web:1@sha256:a")).isEmpty();
    }

    @Test
    void aFailedDigestStaysRejectedAfterAGoodOne() {
        Attempt failed = Attempt.none("id").next(false, image("bad", "x"), 0, 1).at(Attempt.Step.ENDED, "");
        Attempt good = failed.next(false, image("b", "y"), 0, 3).at(Attempt.Step.ENDED, "");
        Attempt last = good.next(true, image("c", "z"), 0, 4);

        assertThat(last.rejected()).containsExactly("bad", "x");
        assertThat(last.rejects(image("rebuilt for another platform", "x"))).isTrue();
    }

    @Test
    void theScheduleFollowsItsTimeZone() {
        Policy policy = Policy.of(spec.build(), Map.of("osmia.auto-update.zone", "Europe/Berlin"));

        assertThat(policy.window(Instant.parse("2026-05-02T02:30:00Z"))).isPresent();
        assertThat(policy.window(Instant.parse("2026-01-02T02:30:00Z"))).isEmpty();
    }

    @Test
    void higherVersionsOfTheProxyAreNoProblem() {
        Map<String, String> notify = Map.of(Policy.LABEL, "notify");
        assertThat(Policy.of(spec.build(), notify).tags()).isEqualTo(Policy.Tags.REPORTED);

        spec.getAnnotationsBuilder().putLabels("osmia.route.proxy", "true");
        assertThat(Policy.of(spec.build(), Map.of()).action()).isEqualTo(Policy.Action.NOTIFY);
        assertThat(Policy.of(spec.build(), notify).tags()).isEqualTo(Policy.Tags.SAME);
    }

    private static NewImage image(String digest, String content) {
        TagState state = new TagState("", digest, Map.of(), 0, "", 0, Map.of(), NewerVersions.NONE);
        return new NewImage(new PinnedImage.Tag("app:1", ""), state, content, List.of());
    }

    private Optional<String> tag(String image, String inStackFile) {
        spec.getTaskBuilder().getContainerBuilder().setImage(image);
        spec.getAnnotationsBuilder().putLabels("com.docker.stack.image", inStackFile);
        return PinnedImage.of(spec.build()).map(pinned -> pinned.tag().name());
    }
}
