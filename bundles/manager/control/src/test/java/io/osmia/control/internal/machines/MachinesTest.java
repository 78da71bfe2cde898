package io.osmia.control.internal.machines;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.NodeCondition;
import io.osmia.orchestrator.SpecHistory;
import io.osmia.store.Table;
import io.osmia.store.machine.LocalStore;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.CheckImagesRequest;
import io.osmia.wire.osmia.NodeSpace;
import io.osmia.wire.osmia.ResolveImageResponse;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachinesTest {

    private static final String DIGEST = "sha256:" + "a".repeat(64);

    private static ServiceSpec spec(String image) {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getTaskBuilder().getContainerBuilder().setImage(image);
        return spec.build();
    }

    @ParameterizedTest
    @CsvSource({"current,true,a service needs it", "previous,true,a rollback needs it",
        "last,true,an older revision of a service uses it",
        "older,false,an older revision of a service uses it",
        "older,true,''", "other,false,''", "lost,true,the leader cannot confirm that a registry has it"})
    void anImageStaysForServicesRollbacksAndLackOfARegistry(String name, boolean urgent, String reason) {
        LocalStore store = new LocalStore(() -> Instant.EPOCH);
        store.update(1, tx -> {
            Service.Builder service = Service.newBuilder().setId("s").setSpec(spec("older"));
            SpecHistory.add(tx, service.build(), spec("last"), "");
            SpecHistory.add(tx, service.setSpec(spec("last")).build(), spec("current"), "");
            return tx.create(Table.SERVICES,
                    service.setSpec(spec("current")).setPreviousSpec(spec("previous:1@" + DIGEST)).build());
        });
        ImageNeeds needs = new ImageNeeds(store.view(),
                asked -> ResolveImageResponse.newBuilder().setDigest(asked.getImage().contains("lost") ? "" : DIGEST)
                        .build());
        CheckImagesRequest.Builder request = CheckImagesRequest.newBuilder().setUrgent(urgent);
        request.addImagesBuilder().addNames("docker.io/library/" + name + ":latest")
                .addNames("docker.io/library/" + name + "@" + DIGEST);
        assertThat(needs.check(request.build()).getImages(0).getKept()).isEqualTo(reason);
    }

    @ParameterizedTest
    @CsvSource({"89,true", "91,false", "125,false", "130,true"})
    void aSlowAnswerIsNoWrongClock(long shown, boolean wrong) {
        NodeSpace space = NodeSpace.newBuilder().setTime(Times.of(Instant.ofEpochSecond(shown))).build();
        assertThat(MachineCall.conditions(space, Instant.ofEpochSecond(100), Instant.ofEpochSecond(119))
                .containsKey(NodeCondition.CLOCK_OFF.label())).isEqualTo(wrong);
    }
}
