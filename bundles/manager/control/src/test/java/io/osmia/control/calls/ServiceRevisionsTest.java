package io.osmia.control.calls;

import static io.osmia.control.internal.TestCluster.spec;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.control.internal.TestCluster;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.wire.NonNullable;
import io.osmia.wire.osmia.ListRevisionsRequest;
import io.osmia.wire.osmia.ServiceRevision;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.RemoveServiceRequest;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ServiceRevisionsTest {

    private final TestCluster cluster = new TestCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void theLastTenSpecsAreKeptUntilTheServiceIsRemoved() {
        Service service = create(image(1));
        for (int version = 2; version <= 13; version++) {
            service = update(service, image(version));
        }
        assertThat(revisions(service)).hasSize(10).allSatisfy(
                revision -> assertThat(revision.getSpec()).isEqualTo(image((int) revision.getNumber()).build()));
        assertThat(revisions(service).getFirst().getNumber()).isEqualTo(4);
        assertThat(resources()).hasSize(10);

        var _ = cluster.api.removeService(RemoveServiceRequest.newBuilder().setServiceId(service.getId()).build());
        assertThat(resources()).isEmpty();
    }

    @Test
    void scalingWritesNoRecord() {
        Service service = create(image(1));
        List<Resource> before = resources();
        ServiceSpec.Builder more = image(1);
        more.getReplicatedBuilder().setReplicas(7);

        assertThat(revisions(update(service, more))).singleElement().matches(ServiceRevision::hasTime);
        assertThat(resources()).isEqualTo(before);
    }

    @Test
    void theEmptyPartsOfAnAnswerMakeNoRevisionWhenTheyAreSentBack() {
        ServiceSpec.Builder spec = image(1);
        spec.getUpdateBuilder().setParallelism(2);
        ServiceSpec answered = NonNullable.fill(spec.build());
        assertThat(answered).isNotEqualTo(spec.build());

        assertThat(revisions(update(create(spec), answered.toBuilder()))).singleElement()
                .matches(ServiceRevision::hasTime);
    }

    @Test
    void credentialsAreNeitherStoredNorListed() {
        ServiceSpec.Builder spec = image(1);
        spec.getTaskBuilder().getContainerBuilder().getPullOptionsBuilder().setRegistryAuth("password");
        Service service = create(spec);
        spec.getTaskBuilder().getContainerBuilder().setImage("web:2");
        service = update(service, spec);

        assertThat(resources().toString() + revisions(service)).contains("web:1", "web:2").doesNotContain("password");
    }

    @Test
    void aSpecThatWasWrittenWithoutARecordHasNoTime() {
        Service service = cluster.replace(Table.SERVICES, create(image(1)).toBuilder().setSpec(image(2)).build());

        assertThat(revisions(update(service, image(3))))
                .map(kept -> kept.hasTime() + " " + kept.getSpec().getTask().getContainer().getImage())
                .containsExactly("true ", "false web:2", "true web:3");
    }

    private static ServiceSpec.Builder image(int version) {
        ServiceSpec.Builder spec = spec("web");
        spec.getTaskBuilder().getContainerBuilder().setImage("web:" + version);
        return spec;
    }

    private Service create(ServiceSpec.Builder spec) {
        return cluster.api.createService(CreateServiceRequest.newBuilder().setSpec(spec).build()).getService();
    }

    private Service update(Service service, ServiceSpec.Builder spec) {
        return cluster.api.updateService(UpdateServiceRequest.newBuilder()
                .setServiceId(service.getId())
                .setServiceVersion(service.getMeta().getVersion())
                .setSpec(spec)
                .build()).getService();
    }

    private List<ServiceRevision> revisions(Service service) {
        ListRevisionsRequest request = ListRevisionsRequest.newBuilder().setServiceId(service.getId()).build();
        return ServiceCalls.revisions(cluster.store.view(), request).getRevisionsList();
    }

    private List<Resource> resources() {
        return cluster.store.view().find(Table.RESOURCES, By.ALL);
    }
}
