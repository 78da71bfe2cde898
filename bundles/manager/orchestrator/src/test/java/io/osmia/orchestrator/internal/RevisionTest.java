package io.osmia.orchestrator.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.orchestrator.DirtyCheck;
import io.osmia.orchestrator.Revision;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.View;
import io.osmia.store.machine.ForkedStore;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateConfig;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import io.osmia.wire.swarmkit.Version;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class RevisionTest {

    private static final DirtyCheck CHECK = new DirtyCheck((_, _) -> true);
    private static final View NO_TASKS = new ForkedStore(() -> Instant.EPOCH).view();

    private static final ServiceSpec GOOD = spec("good", 3)
            .setUpdate(UpdateConfig.newBuilder().setParallelism(7))
            .build();
    private static final ServiceSpec BAD = spec("bad", 3).build();

    private static ServiceSpec.Builder spec(String image, long replicas) {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder().setTask(Scene.taskSpec(image));
        spec.getReplicatedBuilder().setReplicas(replicas);
        return spec;
    }

    private static Version version(long index) {
        return Version.newBuilder().setIndex(index).build();
    }

    private static Service bad(UpdateState state) {
        Service.Builder service = Service.newBuilder()
                .setSpec(BAD)
                .setSpecVersion(version(2))
                .setPreviousSpec(GOOD)
                .setPreviousSpecVersion(version(1));
        service.getUpdateStatusBuilder().setState(state);
        return service.build();
    }

    @Test
    void theFormerSpecIsKept() {
        Service next = Revision.of(NO_TASKS, bad(UpdateState.COMPLETED), spec("bad", 4).build(), version(3), CHECK);
        assertThat(next.getPreviousSpec()).isEqualTo(BAD);
        assertThat(next.getPreviousSpecVersion()).isEqualTo(version(2));
        assertThat(next.getSpecVersion()).isEqualTo(version(3));
        assertThat(next.hasUpdateStatus()).isFalse();
    }

    @Test
    void whatChangesDuringAnUpdateChangesInTheFormerSpecToo() {
        ServiceSpec.Builder more = spec("bad", 5);
        more.getAnnotationsBuilder().putLabels("k", "v");
        Service next = Revision.of(NO_TASKS, bad(UpdateState.UPDATING), more.build(), version(3), CHECK);
        assertThat(next.getPreviousSpec())
                .isEqualTo(GOOD.toBuilder()
                        .setReplicated(more.getReplicated())
                        .setAnnotations(more.getAnnotations())
                        .build());
        assertThat(next.getPreviousSpecVersion()).isEqualTo(version(1));
        assertThat(next.getUpdateStatus().getState()).isEqualTo(UpdateState.UPDATING);

        Service less = Revision.of(NO_TASKS, next, spec("bad", 5).build(), version(4), CHECK);
        assertThat(less.getPreviousSpec())
                .isEqualTo(GOOD.toBuilder().setReplicated(more.getReplicated()).build());
    }

    @Test
    void otherUpdateSettingsResumeAPausedUpdate() {
        ServiceSpec.Builder patient = BAD.toBuilder();
        patient.getUpdateBuilder().setMaxFailureRatio(1);
        Service next = Revision.of(NO_TASKS, bad(UpdateState.PAUSED), patient.build(), version(3), CHECK);
        assertThat(next.hasUpdateStatus()).isFalse();
        assertThat(next.getPreviousSpec().getTask()).isEqualTo(GOOD.getTask());
    }

    @Test
    void theFormerPortsKeepTheirAddressesWhenLabelsChangeDuringAnUpdate() {
        Service.Builder stored = bad(UpdateState.UPDATING).toBuilder();
        stored.getPreviousSpecBuilder().getEndpointBuilder().addPortsBuilder().setPublishedPort(80);
        stored.getPreviousSpecBuilder().getAnnotationsBuilder().putLabels(ServiceSettings.PORT_ADDRESSES.key(),
                "127.0.0.1:80");
        ServiceSpec.Builder labelled = BAD.toBuilder();
        labelled.getAnnotationsBuilder().putLabels("k", "v");

        assertThat(
                Revision.of(NO_TASKS, stored.build(), labelled.build(), version(3), CHECK).getPreviousSpec()
                        .getAnnotations()
                        .getLabelsMap())
                .containsOnlyKeys("k", ServiceSettings.PORT_ADDRESSES.key());
    }
}
