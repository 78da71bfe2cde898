package io.osmia.addon.images;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.notification.Problem;
import io.osmia.wire.osmia.ResolveImageResponse;
import io.osmia.wire.swarmkit.Service;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ImageProblemsTest {

    private static final Map<String, String> PATCH = Map.of(Policy.LABEL, "deploy", Policy.TAGS, "patch");
    private static final Map<String, String> NOTIFY = Map.of(Policy.LABEL, "notify");
    private static final Map<String, String> SAME = Map.of(Policy.LABEL, "notify", Policy.TAGS, "same");

    @Test
    void aTagWithoutPatchesIsReportedOnceItHasASuccessor() {
        NewerVersions behind = new NewerVersions("", "17.6", "18.1", 0, "", true);

        assertThat(problems(PATCH, behind)).singleElement().asString()
                .contains("image-newer-tag", "gets no patch updates", "--image postgres:17.6");
        assertThat(problems(SAME, behind)).isEmpty();
        assertThat(problems(PATCH, new NewerVersions("", "", "18.1", 0, "", true))).isEmpty();
        assertThat(problems(PATCH, new NewerVersions("", "17.6", "", 0, "", false))).isEmpty();
    }

    @Test
    void notifyReportsTheThirdListThatCannotBeRead() {
        ResolveImageResponse failure = ResolveImageResponse.newBuilder().setProblem("more than 100 pages").build();
        NewerVersions twice = NewerVersions.NONE.after(failure).after(failure);

        assertThat(problems(NOTIFY, twice)).isEmpty();
        assertThat(problems(NOTIFY, twice.after(failure))).singleElement().asString()
                .contains("image-unchecked", "more than 100 pages");
        assertThat(problems(SAME, twice.after(failure))).isEmpty();
    }

    private static List<Problem> problems(Map<String, String> labels, NewerVersions newer) {
        Service.Builder service = Service.newBuilder().setId("db");
        service.getSpecBuilder().getAnnotationsBuilder().setName("db");
        service.getSpecBuilder().getTaskBuilder().getContainerBuilder().setImage("postgres:17.2@old");
        List<Service> services = List.of(service.build());
        String key = PinnedImage.of(service.getSpec()).orElseThrow().tag().key();
        TagState state = new TagState(key, "old", Map.of(), 0, "", 0, Map.of(), newer);
        Survey survey = new Survey(services, labels, new NodePlatforms(List.of()), new DependencyGraph(services),
                InstantSource.system());
        return new ImageProblems(survey, new TagChecks.Known(Map.of(key, state)), null, List.of())
                .ofTags(services.getFirst());
    }
}
