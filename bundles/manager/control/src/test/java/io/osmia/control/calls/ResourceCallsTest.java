package io.osmia.control.calls;

import static io.osmia.control.internal.TestCluster.refusalOf;
import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import io.osmia.control.internal.TestCluster;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.CreateExtensionRequest;
import io.osmia.wire.swarmkit.CreateResourceRequest;
import io.osmia.wire.swarmkit.Extension;
import io.osmia.wire.swarmkit.GetExtensionRequest;
import io.osmia.wire.swarmkit.GetResourceRequest;
import io.osmia.wire.swarmkit.RemoveExtensionRequest;
import io.osmia.wire.swarmkit.RemoveResourceRequest;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.UpdateResourceRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Extensions and their resources. */
class ResourceCallsTest {

    private final TestCluster cluster = new TestCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    private static Annotations.Builder named(String name) {
        return Annotations.newBuilder().setName(name);
    }

    private static Any payload(String text) {
        return Any.newBuilder().setTypeUrl("type").setValue(ByteString.copyFromUtf8(text)).build();
    }

    private Extension extension(String name) {
        return cluster.api
                .createExtension(CreateExtensionRequest.newBuilder()
                        .setAnnotations(named(name))
                        .setDescription("about " + name)
                        .build())
                .getExtension();
    }

    private Resource resource(String kind, String name) {
        return cluster.api
                .createResource(CreateResourceRequest.newBuilder()
                        .setAnnotations(named(name))
                        .setKind(kind)
                        .setPayload(payload("first"))
                        .build())
                .getResource();
    }

    private Resource update(UpdateResourceRequest.Builder request) {
        return cluster.api.updateResource(request.build()).getResource();
    }

    private static UpdateResourceRequest.Builder change(Resource resource) {
        return UpdateResourceRequest.newBuilder()
                .setResourceId(resource.getId())
                .setResourceVersion(resource.getMeta().getVersion());
    }

    private void removeExtension(Extension extension) {
        cluster.api.removeExtension(RemoveExtensionRequest.newBuilder().setExtensionId(extension.getId()).build());
    }

    @Test
    @DisplayName("rule 1.9.3")
    void anExtensionHasANameOfItsOwn() {
        Extension recipe = extension("recipe");
        assertThat(recipe.getDescription()).isEqualTo("about recipe");
        assertThat(cluster.api
                .getExtension(GetExtensionRequest.newBuilder().setExtensionId(recipe.getId()).build())
                .getExtension())
                .isEqualTo(recipe);
        assertThat(refusalOf(() -> extension("Recipe"))).isEqualTo("ALREADY_EXISTS: extension Recipe already exists");
        assertThat(refusalOf(() -> extension("service"))).isEqualTo("ALREADY_EXISTS: extension service already exists");
    }

    @Test
    @DisplayName("rule 1.9.3")
    void anExtensionInUseStays() {
        Extension recipe = extension("recipe");
        Resource first = resource("recipe", "dish10");
        for (int i = 11; i <= 20; i++) {
            resource("recipe", "dish" + i);
        }
        assertThat(refusalOf(() -> removeExtension(recipe)))
                .startsWith(
                        "INVALID_ARGUMENT: extension 'recipe' is in use by the following resource(s): dish10, dish11, ")
                .endsWith(", dish19");
        cluster.api.removeResource(RemoveResourceRequest.newBuilder().setResourceId(first.getId()).build());
        assertThat(cluster.store.view().get(Table.RESOURCES, first.getId())).isNull();

        Extension unused = extension("unused");
        removeExtension(unused);
        assertThat(cluster.store.view().get(Table.EXTENSIONS, unused.getId())).isNull();
    }

    @Test
    @DisplayName("rule 1.9.4")
    void aResourceHasAKnownKindAndANameOfItsOwn() {
        extension("recipe");
        extension("tool");
        Resource cake = resource("recipe", "cake");
        assertThat(cluster.api
                .getResource(GetResourceRequest.newBuilder().setResourceId(cake.getId()).build())
                .getResource())
                .isEqualTo(cake);
        assertThat(cake.getPayload()).isEqualTo(payload("first"));
        assertThat(refusalOf(() -> resource("tool", "cake")))
                .isEqualTo("ALREADY_EXISTS: A resource with name cake already exists");
        assertThat(refusalOf(() -> resource("Recipe", "pie")))
                .isEqualTo("INVALID_ARGUMENT: Kind Recipe is not registered");
    }

    @Test
    void aResourceIsNoLargerThanASpec() {
        extension("recipe");
        Resource cake = resource("recipe", "cake");
        assertThat(refusalOf(() -> update(change(cake).setPayload(payload("x".repeat(512_000))))))
                .startsWith("RESOURCE_EXHAUSTED: ")
                .contains("the spec of resource cake takes ");
    }

    @Test
    @DisplayName("rule 1.9.4")
    void anUpdateKeepsWhatItDoesNotName() {
        extension("recipe");
        Resource cake = resource("recipe", "cake");
        Resource labelled = update(change(cake).setAnnotations(named("cake").putLabels("taste", "sweet")));
        assertThat(labelled.getPayload()).isEqualTo(payload("first"));
        Resource changed = update(change(labelled).setPayload(payload("second")));
        assertThat(changed.getPayload()).isEqualTo(payload("second"));
        assertThat(changed.getAnnotations().getLabelsMap()).containsEntry("taste", "sweet");

        assertThat(refusalOf(() -> update(change(changed).setAnnotations(named("pie")))))
                .isEqualTo("INVALID_ARGUMENT: cannot change resource name");
        assertThat(refusalOf(() -> update(change(cake)))).isEqualTo("INVALID_ARGUMENT: update out of sequence");
        assertThat(refusalOf(() -> update(change(changed).clearResourceVersion())))
                .isEqualTo("INVALID_ARGUMENT: must include ID and version");
    }
}
