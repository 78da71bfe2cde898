package io.osmia.docker.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.gson.JsonObject;
import io.osmia.docker.api.json.InvalidJsonException;
import io.osmia.docker.api.json.Json;
import io.osmia.http.HttpException;
import io.osmia.settings.DockerSocket;
import io.osmia.settings.DockerUpdate;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.TaskSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceJsonTest {

    /** @param members of the spec and of its task, in JSON with single quotes */
    private static ServiceSpec read(String members, String taskMembers) throws HttpException {
        return ServiceJson.read(Json.parse(("{" + members + (members.isEmpty() ? "" : ",")
                + "'TaskTemplate':{'ContainerSpec':{'Image':'app'}" + (taskMembers.isEmpty() ? "" : ",") + taskMembers
                + "}}").replace('\'', '"')));
    }

    @Test
    void absentValuesAreDockersDefaultsAndNotZero() throws HttpException {
        assertThat(read("", "").getReplicated().getReplicas()).isEqualTo(1);
        assertThat(read("'Mode':{'replicated':{'Replicas':null}}", "").getReplicated().getReplicas()).isEqualTo(1);
        assertThat(read("'mode':{'REPLICATED':{'replicas':0}}", "").getReplicated().getReplicas()).isZero();
        assertThat(read("'Mode':{'ReplicatedJob':{'MaxConcurrent':3}}", "").getReplicatedJob().getTotalCompletions())
                .isEqualTo(3);
        assertThat(read("", "'RestartPolicy':{}").getTask().getRestart().getCondition())
                .isEqualTo(RestartPolicy.RestartCondition.ANY);
    }

    @Test
    void onlyAServiceWithAutoscalingKeepsReplicasThatARequestLeavesOut() throws HttpException {
        ServiceSpec stored = read("'Mode':{'Replicated':{'Replicas':7}}", "");
        ServiceSpec scaling = read("'Labels':{'osmia.autoscale':'max=9,cpu=70%'}", "");
        JsonObject unnamed = Json.parse("{\"Mode\":{\"Replicated\":{}}}");
        JsonObject named = Json.parse("{\"Mode\":{\"Replicated\":{\"Replicas\":1}}}");

        assertThat(ServiceJson.forUpdate(scaling, unnamed, stored).getReplicated().getReplicas())
                .isEqualTo(7);
        assertThat(ServiceJson.forUpdate(scaling, named, stored).getReplicated().getReplicas()).isEqualTo(1);
        assertThat(ServiceJson.forUpdate(read("", ""), unnamed, stored).getReplicated().getReplicas())
                .isEqualTo(1);
    }

    @Test
    void networksInTheirOldPlaceBelongToTheTask() throws HttpException {
        ServiceSpec spec = read("'Networks':[{'Target':'back'}]", "");
        assertThat(spec.getNetworksList()).isEmpty();
        assertThat(spec.getTask().getNetworks(0).getTarget()).isEqualTo("back");
        assertThat(DockerView.of(spec).getNetworksList()).isEqualTo(spec.getTask().getNetworksList());

        ServiceSpec moved = ServiceJson.merge(spec, read("", "'Networks':[{'Target':'back'}]"), 44);
        assertThat(DockerView.of(moved).getTask()).isEqualTo(spec.getTask());
    }

    @Test
    void settingsThatARequestCannotNameOutliveTheirNeighbours() throws HttpException {
        ServiceSpec.Builder stored = read("", "'Resources':{'Limits':{'MemoryBytes':9}},'Networks':[{'Target':'n'}]")
                .toBuilder();
        stored.getTaskBuilder().getResourcesBuilder().getSwapBytesBuilder().setValue(5);
        stored.getTaskBuilder().getNetworksBuilder(0).addAddresses("10.0.0.9");
        stored.getTaskBuilder().getContainerBuilder().getPrivilegesBuilder().setNoNewPrivileges(true);
        ServiceSpec given = read("", "'Networks':[{'Target':'n','Aliases':['a']}]");

        TaskSpec task = ServiceJson.merge(stored.build(), given, 41).getTask();

        assertThat(task.getResources().hasLimits()).isFalse();
        assertThat(task.getResources().getSwapBytes().getValue()).isEqualTo(5);
        assertThat(task.getNetworks(0).getAddressesList()).containsExactly("10.0.0.9");
        assertThat(task.getNetworks(0).getAliasesList()).containsExactly("a");
        assertThat(task.getContainer().getPrivileges().getNoNewPrivileges()).isTrue();
        assertThat(ServiceJson.merge(stored.build(), given, 44).getTask().getContainer().hasPrivileges()).isFalse();
    }

    @Test
    void theMarkOfTheDockerSocketIsNeverShownAndNeverLost() throws HttpException {
        ServiceSpec.Builder mounting = read("'Labels':{'a':'b'}", "").toBuilder();
        mounting.getTaskBuilder().getContainerBuilder().addMountsBuilder().setSource(DockerSocket.PATH);
        ServiceSpec stored = DockerSocket.mark(mounting.build());
        assertThat(DockerView.of(stored)).isEqualTo(mounting.build());

        mounting.getAnnotationsBuilder().clearLabels();
        assertThat(DockerSocket.of(DockerUpdate.of(ServiceJson.merge(stored, mounting.build(), 44), true, stored)))
                .isEqualTo(DockerSocket.SWARM);
    }

    @Test
    void theProgramOfAGenericTaskCannotBeChanged() throws HttpException {
        ServiceSpec.Builder stored = read("'Name':'lab'", "").toBuilder();
        stored.getTaskBuilder().getGenericBuilder().setKind("acme");
        assertThatThrownBy(() -> ServiceJson.merge(stored.build(), read("'Name':'lab'", ""), 44))
                .hasMessageContaining("service lab runs on the executor acme");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'Name':5                                    | Name must be a string
            'Name':'\\ud800'                            | Name must be valid Unicode
            'Labels':{'a':1}                            | each value of Labels must be a string
            'Labels':[]                                 | Labels must be an object
            'Mode':{'Replicated':{'Replicas':-1}}       | Replicas must be an integer of 64 bits, at least 0
            'Mode':{'Replicated':{'Replicas':1e999999}} | Replicas must be an integer
            'Mode':{'Replicated':{},'Global':{}}        | must specify only one service mode
            'UpdateConfig':{'Delay':'5s'}               | Delay must be an integer of nanoseconds
            'UpdateConfig':{'Order':'x'}                | invalid UpdateOrder: "x"; use stop-first, start-first
            'EndpointSpec':{'Ports':{}}                 | Ports must be an array
            'EndpointSpec':{'Ports':[null]}             | each element of Ports must be an object
            'Name':web                                  | syntax error at line 1 column 9
            'Name':'a'}{'Name':'b'                      | syntax error at line 1 column 14
            """)
    void aRefusalNamesTheKeyAndWhatItTakes(String members, String message) {
        assertThatThrownBy(() -> read(members, "")).isInstanceOf(InvalidJsonException.class)
                .hasMessageContaining(message);
    }

    @Test
    void deepNestingIsRefusedWithItsLimit() {
        assertThatThrownBy(() -> read("'X':" + "[".repeat(1_000_000), "")).hasMessageContaining("more than 32 levels");
    }

    @Test
    void anInventedNameIsValidForAnyImage() {
        assertThat(ServiceJson.inventName("example.test:5000/shop/my-app.v2:1@sha256:00"))
                .matches("myappv2_[0-9a-z]{5}");
        assertThat(ServiceJson.inventName("")).startsWith("service_");
    }
}
