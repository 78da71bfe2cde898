package io.osmia.itests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.UpdateCodes;
import io.osmia.wire.osmia.ListTeamsRequest;
import io.osmia.wire.osmia.Team;
import io.osmia.wire.osmia.TeamResources;
import io.osmia.wire.osmia.TeamsGrpc;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.Service;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A form changes only what its user changed, keeps what was typed, and shows every error. */
class DashboardFormsIT extends OneManager {

    private static final String SHIFT_ENTER = "\uE008\uE007\uE000";
    private static final String BACKSPACE = "\uE003";
    private static final String ESCAPE = "\uE00C";
    private static final String IDLE =
            "services: {web: {image: osmia/host, command: sleep 100000, deploy: {replicas: 0}}}";

    @Test
    void aChangeOfAQuotaKeepsAllElseOfTheTeam() throws IOException {
        osmia("team create shop --cpu 2 --memory 100000001 --max-priority 5");
        browser.go("/teams").click("Change").type("Cores", "3").type("Tasks", "7").picture("team-form");
        osmia("team update shop --hosts shop.example.org --tasks 9");
        browser.click("Change").await("Someone else changed the task quota");

        browser.type("Tasks", BACKSPACE).confirm("Change").await("of 3 cores").picture("team");

        Team team = TeamsGrpc.newBlockingStub(node.channel()).listTeams(ListTeamsRequest.getDefaultInstance())
                .getTeams(0).getTeam();
        assertThat(team).isEqualTo(Team.newBuilder().setName("shop").addStacks("shop").addHosts("shop.example.org")
                .setMaxPriority(5)
                .setQuota(
                        TeamResources.newBuilder().setNanoCpus(3_000_000_000L).setMemoryBytes(100_000_001).setTasks(9))
                .build());
        osmia("team rm shop");
    }

    @Test
    void aMistakeInThePortsOfATeamIsShownAndCanBeCorrected() throws IOException {
        browser.go("/teams").click("Create a team").type("Name", "blog").type("Ports", "9000 to 9010")
                .click("Create a team").await("'to' is not a port").picture("team-error");
        browser.type("Ports", "80, 9000 - 9010").confirm("Create a team").await("9000-9010");
        osmia("team rm blog");
    }

    @Test
    void enterAndPastedLinesMakeVariablesAndThePlanShowsALineBreak() throws IOException {
        String id = osmia("service create --name lines --replicas 0 --env A=1 osmia/host true");
        browser.go("/services/lines").click("Edit").type("Variable 1", "A=2\n").press("B=3\n")
                .paste("Variable 3", "C=4\nD=5\n").click("Add a variable").paste("Variable 5", "E=6\n")
                .click("Add a variable").paste("Variable 6", "KEY=first\nsecond")
                .click("Add a variable").type("Variable 7", "F=7" + SHIFT_ENTER + "G=8").picture("variables");

        browser.click("Show the plan").await("KEY=first\\nsecond", "F=7\\nG=8").picture("variables-plan")
                .confirm("Update");

        assertThat(service(id).getSpec().getTask().getContainer().getEnvList())
                .containsExactly("A=2", "B=3", "C=4", "D=5", "E=6", "KEY=first\nsecond", "F=7\nG=8");
    }

    @Test
    void anEditOfVariablesOutlastsTheDialogAndKeepsThoseOfOthers() {
        String id = osmia("service create --name merged --replicas 0 --env A=1 --env B=1 osmia/host true");
        browser.go("/services/merged").click("Edit").type("Variable 1", "A=2").click("Add a variable")
                .type("Variable 3", "B=2").click("Show the plan").await("The variable B is in the list twice")
                .click("Back").click("Remove variable 3").go("/services").awaitGone("Resources of each task");
        osmia("service update merged --env-add C=3 --env-rm B");

        browser.go("/services/merged").click("Edit").await("Resources of each task");
        assertThat(browser.value("Variable 1")).isEqualTo("A=2");
        browser.click("Show the plan").await("A=2").confirm("Update");

        assertThat(service(id).getSpec().getTask().getContainer().getEnvList()).containsExactly("A=2", "C=3");
        browser.click("History").await("Revision 3");
        assertThat(browser.click("Edit").await("Resources of each task").value("Variable 2")).isEqualTo("C=3");
    }

    @Test
    void everyDialogKeepsItsInputOverEscapeUntilItIsCancelledOrSubmitted() throws IOException {
        osmia("service create --name escaped --replicas 0 osmia/host true");
        browser.go("/services/escaped").click("Scale").type("Replicas", "7").press(ESCAPE).awaitGone("Cancel");
        assertThat(browser.click("Scale").value("Replicas")).isEqualTo("7");
        assertThat(browser.click("Cancel").awaitGone("Cancel").click("Scale").value("Replicas")).isEqualTo("0");

        browser.click("Cancel").go("/configs").click("Create config").type("Name", "escaped")
                .type("Or a file", file("escaped.txt", "from the file")).press(ESCAPE).awaitGone("Cancel")
                .click("Create config").confirm("Create config");
        assertThat(browser.click("Create config").value("Name")).isEmpty();
        browser.click("Cancel").click("escaped").await("from the file");

        osmia("team create escaped");
        browser.go("/teams").click("Change").type("Tasks", "7").press(ESCAPE).awaitGone("Cancel");
        osmia("team update escaped --tasks 9");
        browser.await("of 9").click("Change").await("Cancel").click("Change")
                .await("Someone else changed the task quota").click("Cancel");
        osmia("team rm escaped");
    }

    @Test
    void aReservationThatIsEmptiedAgainChangesNothing() {
        osmia("service create --name plain --replicas 0 osmia/host true");
        browser.go("/services/plain").click("Edit").type("CPU reservation, in cores", "1" + BACKSPACE)
                .type("Memory reservation, in MiB", "0").click("Show the plan").await("Nothing would change");
    }

    @Test
    void theDeployFormKeepsItsInputUntilItIsDiscarded() throws IOException {
        browser.go("/deploy").type("Name", "draft").type("Compose file", IDLE).type("Variables", "A=1")
                .type("Further files", file("key.txt", "x")).click("Do not roll back if a service fails");

        browser.click("Secrets").await("Create secret").go("/deploy").await("key.txt").picture("draft");

        assertThat(List.of("Name", "Compose file", "Variables")).map(browser::value).containsExactly("draft", IDLE,
                "A=1");
        assertThat(browser.script("return document.querySelectorAll(':checked').length").getAsInt()).isOne();
        browser.click("Discard my changes").awaitGone("key.txt");
        assertThat(browser.value("Name")).isEmpty();
    }

    @Test
    void anEditOfAStackIsKeptAndIncludesTheChangesOfOthers() throws IOException {
        deploy("both", IDLE);
        browser.go("/stacks/both/file").type("Compose file", browser.stackFile().replace("100000", "100001"))
                .click("History").await("Revision 1");
        osmia("service update both_web --env COLLEAGUE=anna");

        browser.click("File").click("Show the plan").await("Your file now includes those changes", "100001")
                .picture("stack-merged").confirm("Deploy").await("Last deployment");

        assertThat(osmia("stack export both")).contains("COLLEAGUE", "100001");
        assertThat(browser.click("File").await("Variables").text()).doesNotContain("Discard my changes");
    }

    @Test
    void anEditOfTheSameLineAsOthersIsAWarning() throws IOException {
        deploy("same", IDLE);
        browser.go("/stacks/same/file").type("Compose file", browser.stackFile().replace("100000", "100001"));
        deploy("same", IDLE.replace("100000", "100002"));

        browser.click("Show the plan").await("Deploying your file undoes", "Deploy anyway").click("Cancel");
        browser.click("Show the plan").await("Deploying your file undoes", "100002").picture("stack-conflict");

        assertThat(browser.text()).doesNotContain("can apply this change");
        browser.confirm("Deploy anyway").await("Last deployment");
        assertThat(osmia("stack export same")).contains("100001");
    }

    @Test
    void promoteShowsTheVersionAlsoAfterAColleagueHasReplacedIt() throws IOException {
        String id = osmia("service create --name canary --env V=1 --update-canary 1 osmia/host sleep 100000");
        browser.go("/services/canary").await("1 of 1");
        osmia("service update canary --env V=2");
        browser.click("Promote").await("Promotes revision 2 of canary", "V=1", "V=2");
        osmia("service update canary --env V=3");
        browser.await("the new canary is ready", () -> node.running().stream()
                .anyMatch(task -> task.getSpec().getContainer().getEnvList().contains("V=3"))
                && UpdateCodes.of(service(id).getUpdateStatus()) == UpdateCode.PROMOTABLE);

        browser.click("Promote").await("was changed after the plan", "Promotes revision 3 of canary", "V=1", "V=3")
                .picture("promote");

        osmia("service rm canary");
    }

    @Test
    void removingASecretThatARollbackNeedsIsAWarning() throws IOException {
        osmia("secret create former " + file("former", "x"));
        osmia("service create --name vault --replicas 0 --secret former localhost/web");
        osmia("service update vault --secret-rm former");

        browser.go("/secrets/former").click("Remove").await("The previous revision of vault uses this secret")
                .picture("secret-remove").confirm("Remove anyway").await("Create secret");

        browser.go("/secrets/former").await("The cluster has no secret former");
    }

    @Test
    void scalingAServiceOfAStackWarnsOfTheNextDeployment() throws IOException {
        deploy("scaled", IDLE);
        browser.go("/services/scaled_web").click("Scale").type("Replicas", "1")
                .await("1 task created", "The next deployment of the stack scaled undoes this change");
    }

    @Test
    void refusalsAreInPlainWords() {
        browser.go("/networks").click("Create network").type("Name", "two words").click("Create network")
                .await("This name is not allowed");
        String id = osmia("service create --name stale --replicas 0 osmia/host true");
        assertThat(browser
                .api("""
                api.call('Control/GetService', {serviceId: '%s'}).then(({service}) =>
                  api.call('Control/UpdateService', {serviceId: service.id, serviceVersion: {index: 1}, spec: service.spec}))"""
                        .formatted(id)))
                .contains("Someone else changed this object").doesNotContain("sequence");
    }

    private void deploy(String stack, String content) throws IOException {
        osmia("stack deploy --detach -c " + file("stack.yml", content) + " " + stack);
    }

    private Service service(String id) {
        return node.control().getService(GetServiceRequest.newBuilder().setServiceId(id).build()).getService();
    }
}
