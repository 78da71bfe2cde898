package io.osmia.docker.api.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.gson.JsonObject;
import io.osmia.docker.api.containers.LocalVolumes.Copy;
import io.osmia.docker.api.containers.LocalVolumes.Listing;
import io.osmia.http.HttpException;
import io.osmia.wire.engine.EngineLabels;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.OwnedVolume;
import io.osmia.wire.swarmkit.Node;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VolumeRecordsTest {

    private final VolumeRecords unresolved = records(List.of("a", "b"), copy("a", State.UNRESOLVED).addMissedBy("db.1"),
            copy("b", State.CURRENT).addUsers("db.1"));

    @Test
    void aPinnedContainerTakesEitherOfTwoCopiesWithAWarning() throws HttpException {
        for (String pin : List.of("constraint:node==a", "constraint:node.id==b", "affinity:container==other")) {
            assertThat(unresolved.check("data", List.of(pin)).orElseThrow()).contains("conflicting copies");
        }
        assertThat(unresolved.nodes("data")).containsExactly("a", "b");
    }

    @Test
    void anyOtherContainerIsRefused() {
        List<String> loose = List.of("constraint:node==~a", "constraint:node!=c", "constraint:node==n*",
                "constraint:node.id==/^(a|b)$/");
        assertThatThrownBy(() -> unresolved.check("data", loose)).hasMessageContainingAll("release db.1 NODE",
                "constraint:node==NODE");
    }

    @Test
    void theStaleCopyInAnotherEngineDoesNotHideTheCurrentOne() {
        assertThat(
                records(List.of("a"), copy("a", State.CURRENT).addUsers("db.1"), copy("a", State.STALE)).nodes("data"))
                .containsExactly("a");
    }

    @Test
    void theRecordOfARemovedVolumeAttractsNoContainer() {
        assertThat(records(List.of("b"), copy("a", State.CURRENT)).nodes("data")).containsExactly("b");
    }

    @Test
    void anEmptyVolumeInPlaceOfALostOneEarnsAWarning() throws HttpException {
        assertThat(records(List.of(), copy("a", State.LOST)).check("data", List.of()))
                .contains("volume data is new and empty; its files on node a are lost");
    }

    @Test
    void noConstraintStartsAContainerWithoutTheVolumeOfASilentNode() {
        List<LocalData> recorded = List.of(copy("a", State.CURRENT).build());
        List<OwnedVolume> reported = List.of(OwnedVolume.newBuilder().setNodeId("a").setName("data").build());
        // Node a is not even asked if its engine is down.
        for (Listing listing : List.of(new Listing(List.of(), Set.of("b"), List.of()), createdWithoutA())) {
            for (VolumeRecords records : List.of(new VolumeRecords(recorded, List.of(), listing, id -> id),
                    new VolumeRecords(List.of(), reported, listing, id -> id))) {
                assertThatThrownBy(() -> records.check("data", List.of("constraint:storage==ssd")))
                        .hasMessageContaining("volume data is on node a, which does not answer");
            }
        }
    }

    @Test
    void anUnknownVolumeHasToBeCreatedWhileANodeIsSilent() throws HttpException {
        Listing empty = new Listing(List.of(), Set.of("b"), List.of("a"));
        assertThatThrownBy(() -> new VolumeRecords(List.of(), List.of(), empty, id -> id).check("data", List.of()))
                .hasMessageContainingAll("may be on a", "docker volume create data");
        assertThat(new VolumeRecords(List.of(), List.of(), createdWithoutA(), id -> id).check("data", List.of()))
                .isEmpty();
    }

    /** The listing after {@code docker volume create data}, which Compose also runs. */
    private static Listing createdWithoutA() {
        JsonObject placeholder = new JsonObject();
        placeholder.addProperty("Name", EngineLabels.UNPLACED_VOLUME + "data");
        GoJson.object(placeholder, "Labels").addProperty(EngineLabels.VOLUME_REQUEST, "{}");
        return new Listing(List.of(new Copy(Node.getDefaultInstance(), placeholder)), Set.of("b"), List.of("a"));
    }

    private static LocalData.Builder copy(String node, State state) {
        return LocalData.newBuilder().setName("data").setNodeId(node).setState(state).setFormer(state == State.STALE);
    }

    private static VolumeRecords records(List<String> listedOn, LocalData.Builder... copies) {
        JsonObject volume = new JsonObject();
        volume.addProperty("Name", "data");
        List<Copy> listed = listedOn.stream().map(id -> new Copy(Node.newBuilder().setId(id).build(), volume)).toList();
        return new VolumeRecords(Stream.of(copies).map(LocalData.Builder::build).toList(), List.of(),
                new Listing(listed, Set.of("a", "b"), List.of()), id -> id);
    }
}
