package io.osmia.control.calls;

import static io.osmia.control.internal.TestCluster.refusalOf;
import static io.osmia.control.internal.TestCluster.spec;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.control.internal.TestCluster;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvailabilityLabelsTest {

    private final TestCluster cluster = new TestCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            depends-on   | a,,b              | is not the name of a service
            depends-on   | a b               | is not the name of a service
            depends-on   | WEB               | would wait for each other: web -> WEB
            on-node-lost | never             | give replace, keep
            on-node-lost | replace-after=-1m | it is negative
            min-running  | 101%              | give a number of tasks
            min-running  | -1                | give a number of tasks
            min-running  | 99                | the minimum is above
            """)
    void aBadLabelIsRefused(String label, String value, String reason) {
        assertThat(refusalOf(() -> create(labelled("web", label, value)))).startsWith("INVALID_ARGUMENT")
                .contains(reason);
    }

    @ParameterizedTest
    @CsvSource({"on-node-lost, keep, a job cannot", "min-running, 0, only a replicated service"})
    void aJobHasNeitherKeptTasksNorAMinimum(String label, String value, String reason) {
        ServiceSpec.Builder job = labelled("sum", label, value);
        job.getReplicatedJobBuilder().setTotalCompletions(1).setMaxConcurrent(1);
        assertThat(refusalOf(() -> create(job))).contains(reason);
    }

    @Test
    void anUpdateMustNotCloseACircle() {
        Service db = create(spec("db"));
        create(labelled("api", "depends-on", "cache, db"));
        create(labelled("web", "depends-on", "api"));

        assertThat(refusalOf(() -> cluster.api.updateService(UpdateServiceRequest.newBuilder()
                .setServiceId(db.getId())
                .setServiceVersion(db.getMeta().getVersion())
                .setSpec(labelled("db", "depends-on", "web"))
                .build()))).contains("db -> web -> api -> db");
    }

    private static ServiceSpec.Builder labelled(String name, String label, String value) {
        ServiceSpec.Builder spec = spec(name);
        spec.getAnnotationsBuilder().putLabels("osmia." + label, value);
        return spec;
    }

    private Service create(ServiceSpec.Builder spec) {
        return cluster.api.createService(CreateServiceRequest.newBuilder().setSpec(spec).build()).getService();
    }
}
