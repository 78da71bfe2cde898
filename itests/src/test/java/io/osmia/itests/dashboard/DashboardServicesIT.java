package io.osmia.itests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.problems.Operator;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/**
 * The edits of a service with their audit records, its probes, and names in addresses. No service may get a port in mode ingress:
 * the node would set up its gateway in the network of the test's machine.
 */
@LongTest
class DashboardServicesIT extends OneManager {

    @Test
    void variablesLimitsAndPortsAreEditedAfterThePlan() throws IOException {
        String id = osmia(
                "service create --name web --replicas 0 --env A=1 --env B=two\r\nlines --env C=3 --limit-memory 100000001"
                        + " --publish published=18080,target=80,mode=host localhost/web");
        ServiceSpec before = spec(id);
        browser.go("/services/web").click("Edit").click("Show the plan").await("Nothing would change").click("Back");
        browser.type("Variable 1", "A=2").click("Remove variable 3").click("Add a variable").type("Variable 3", "D 4")
                .type("CPU limit, in cores", "0.05").type("Published port", "18081").picture("edit")
                .click("Show the plan").await("Write variable 3 as NAME=value").click("Back");
        browser.type("Variable 3", "D=4").click("Show the plan")
                .await("can apply this change", "D=4", "0.05 cores", "18081")
                .picture("edit-plan");
        assertThat(browser.text()).doesNotContain("undoes");
        assertThat(spec(id)).isEqualTo(before);

        browser.confirm("Update");

        ServiceSpec.Builder edited = before.toBuilder();
        edited.getTaskBuilder().getContainerBuilder().setEnv(0, "A=2").setEnv(2, "D=4");
        edited.getTaskBuilder().getResourcesBuilder().getLimitsBuilder().setNanoCpus(50_000_000);
        edited.getEndpointBuilder().getPortsBuilder(0).setPublishedPort(18081);
        assertThat(spec(id)).isEqualTo(edited.build());
    }

    @Test
    void anEditOverwritesNoChangeOfOthers() {
        String id = osmia("service create --name shared --replicas 0 --env A=1 osmia/host true");
        browser.go("/services/shared").click("Edit").type("Variable 1", "A=2").type("Memory limit, in MiB", "64");
        osmia("service update shared --env-add COLLEAGUE=anna --env-add A=3");
        browser.click("Show the plan").await("Someone else changed the variable A").click("Back");
        browser.type("Variable 1", "A=1").click("Show the plan").await("64 MiB").confirm("Update");
        assertThat(spec(id).getTask().getContainer().getEnvList()).containsExactlyInAnyOrder("A=3", "COLLEAGUE=anna");
    }

    @Test
    void aDeployerEditsWithinItsTeamAndOnlyOperatorsReadTheRecord() throws IOException {
        osmia("team create shop --ports 18000-18009");
        osmia("service create --name shop_web --label com.docker.stack.namespace=shop --replicas 0 localhost/web");
        browser.open(Links.of(node, dir, "dora", "deployer", "--team", "shop")).await("dora · deployer");
        assertThat(browser.text()).doesNotContain("Audit");
        browser.go("/audit").await("Only operators may read");
        assertThat(browser.api("api.call('Audit/ListAuditRecords', {})")).startsWith("PERMISSION_DENIED");
        browser.go("/services/shop_web").click("Edit").click("Add a variable").type("Variable 1", "TOKEN=sesame")
                .click("Add a port").type("Published port", "19000").type("Target port", "80")
                .click("Show the plan").await("19000", "is not one of the team's ports");
        assertThat(browser.hasButton("Update")).isFalse();
        browser.click("Back").click("Remove port 1").click("Show the plan")
                .await("The next deployment of the stack shop undoes this change").confirm("Update");

        signIn();
        browser.click("Audit").await("Teams.SetTeam", "permission denied").picture("audit");
        browser.click("dora").awaitGone("Teams.SetTeam").click("Hide denied requests").awaitGone("permission denied")
                .await("Control.UpdateService", "shop_web");
        assertThat(browser.text()).doesNotContain("sesame");
        browser.type("Object", "none\n").await("No record matches");
    }

    @Test
    void aServiceShowsItsReadyTasksAndRoles() throws IOException {
        Links.run(node, "service", "create", "--name", "pg", "--replicas", "2", "--env", "SLOT={{.Task.Slot}}",
                "--ready", "exec:sh -c 'test $SLOT = 1 -o -e " + dir + "/synced'",
                "--role", "primary=exec:sh -c 'test $SLOT = 1'", "--role", "replica=exec:false", "--exclusive-role",
                "primary",
                "osmia/host", "sleep", "100000");
        browser.go("/services/pg").awaitIn("Details", "Ready\\s+1 of 2 tasks", "primary: 1 task", "replica: 0 tasks")
                .awaitIn("Replicas 2", "pg.1 primary\\s+ready", "pg.2\\s+unready").picture("probes");
        file("synced", "");
        browser.awaitIn("Details", "Ready\\s+2 of 2 tasks");
        osmia("service rm pg");
    }

    @Test
    void aTaskThatAwaitsItsRestartIsWaitingOnEachPage() throws IOException {
        osmia("service create --name crash --restart-delay 1h osmia/host false");
        new Operator(node).awaits("service ps crash", "READY +READY");

        browser.go("/services/crash").awaitIn("Replicas 1", "crash.1\\s+waiting").picture("waiting-service");
        browser.go("/tasks/" + osmia("service ps -q crash")).await("Duration", "waiting").picture("waiting-task");
        assertThat(browser.text()).doesNotContain("ready", "starting");
        browser.click("Terminal").await("The task is not running");
        browser.go("/").await("1 waiting").picture("waiting-cluster");
        osmia("service rm crash");
    }

    @Test
    void aTerminalOpensInATaskThatIsNotHealthyYet() {
        osmia("service create --name slow --health-cmd false --health-start-period 1h osmia/host sleep 100000");
        new Operator(node).awaits("task exec slow echo started", "started");

        browser.go("/tasks/" + osmia("service ps -q slow")).await("starting").click("Terminal").click("Start")
                .await("Enter sends a line").type("Terminal input", "echo $((6 * 7))x\n").await("42x");
        osmia("service rm slow");
    }

    @Test
    void eventsAndTheTaskNameTheCauseOfAStop() throws IOException {
        osmia("service create --name renewed --update-monitor 1s --wait osmia/host sleep 100000");
        String former = osmia("service ps -q renewed");
        osmia("service restart renewed");

        browser.go("/events").await("stopped by an update").picture("stop-events");
        browser.go("/tasks/" + former).awaitIn("Details", "Stopped by\\s+an update");
        new Operator(node).awaits("task why renewed.1", "Replaces: " + former + ", stopped by an update");
        osmia("service rm renewed");
    }

    @Test
    void aNodeIsFoundByItsName() {
        browser.go("/nodes/m1/engine").await("Platform").go("/nodes/m9").await("The cluster has no node m9");
    }

    private ServiceSpec spec(String id) {
        return node.control().getService(GetServiceRequest.newBuilder().setServiceId(id).build()).getService()
                .getSpec();
    }
}
