package io.osmia.docker.api.containers;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonObject;
import io.osmia.client.engine.EngineReply;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.swarmkit.Node;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ImageListTest {

    @Test
    void anImageIsListedOnceWhateverItsIdsButAnotherVersionOfItsTagIsNot() throws IOException {
        Map<String, String> layers = Map.of("config", "new", "manifest", "new", "older", "old");

        List<JsonObject> images = ImageList.of(
                List.of(list("n1", "manifest", "shop:1"), list("n2", "older", "shop:1"),
                        list("n3", "config", "docker.io/library/shop:1")),
                (node, id) -> new EngineReply(node, 200,
                        "{\"Id\":\"%s\",\"RootFS\":{\"Layers\":[\"%s\"]}}".formatted(id, layers.get(id))));

        assertThat(images)
                .map(image -> GoJson.text(image, "Id") + GoJson.texts(image, "RepoTags") + GoJson.texts(image, "Nodes"))
                .containsExactly("sha256:manifest[shop:1][n1, n3]", "sha256:older[shop:1][n2]");
    }

    private static EngineReply list(String name, String id, String tag) {
        Node.Builder node = Node.newBuilder().setId(name);
        node.getDescriptionBuilder().setHostname(name);
        return new EngineReply(node.build(), 200, "[{\"Id\":\"sha256:%s\",\"RepoTags\":[\"%s\"]}]".formatted(id, tag));
    }
}
