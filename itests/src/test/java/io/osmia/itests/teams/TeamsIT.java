package io.osmia.itests.teams;

import static io.osmia.itests.teams.TwoTeams.succeed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.client.OsmiaClient;
import io.osmia.itests.dashboard.PageSocket;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.model.Ownership;
import io.osmia.wire.swarmkit.WatchActionKind;
import io.osmia.wire.swarmkit.WatchGrpc;
import io.osmia.wire.swarmkit.WatchMessage;
import io.osmia.wire.swarmkit.WatchRequest;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Teams through the command line, gRPC, Docker's API, SSH and the dashboard. */
@ExtendWith({NodeLogs.class, SharedCluster.class})
class TeamsIT {

    @TempDir(factory = OnDisk.class)
    static Path dir;

    private static TwoTeams teams;

    @BeforeAll
    static void start() throws Exception {
        teams = new TwoTeams(dir);
        teams.start();
    }

    @AfterAll
    static void end() {
        if (teams != null) {
            teams.close();
        }
    }

    @Nested
    class Walk extends WalkCases {
        Walk() {
            super(teams);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"service ls", "service ps shop_web", "service inspect shop_web", "service logs shop_web",
        "service history shop_web", "stack ls", "stack ps shop", "stack history shop", "stack export shop", "task ls",
        "node ls", "node ps leader", "node inspect leader", "network ls", "volume ls", "team ls", "team inspect shop",
        "status", "problem ls"})
    void membersReadWithTheUsualCommands(String line) {
        for (String holder : List.of("ci", "vera")) {
            assertThat(teams.disclosed("", succeed(teams.as(holder, line)))).isEmpty();
        }
    }

    @Test
    void aDeployerPlansAndRunsProgramsInItsTasks() {
        assertThat(teams.as("ci", "service scale shop_web=2 --plan").out()).contains("shop_web");
        assertThat(succeed(teams.as("ci", "task exec shop_web.1 echo hello"))).isEqualTo("hello");
        assertThat(teams.as("ci", "node drain leader").err()).contains("ask an operator");
        assertThat(teams.admin("cluster certificate")).contains("deployer of shop", "viewer of shop");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            team create other --stacks Shopping                        | overlap 'shop*' of team shop
            team create other --stacks s*                              | overlap 'shop*' of team shop
            team create other --stacks rival_x                         | overlap 'rival' of team rival
            team update rival --hosts *.example.org                    | overlap '*.shop.example.org'
            team create other --hosts a.shop.example.org               | overlap '*.shop.example.org'
            team create other --ports 7000-8000                        | overlap '8000-8009'
            team create other --folders /srv/shop/db                   | overlap '/srv/shop'
            team update rival --folders /srv                           | overlap '/srv/shop'
            team create other --stacks *                               | no pattern of stacks
            team create other --folders /srv/../etc                    | no folder for a team
            team create other --ports 9-8                              | ascending
            team create other --tasks=-1                               | negative
            team create a:b                                            | no name of a team
            team create shop                                           | already exists
            team rm rival                                              | still owns the stacks rival
            team rm other                                              | not found
            cluster certificate x DIR --role deployer                  | needs --team
            cluster certificate x DIR --role operator --team shop      | cannot be limited
            cluster certificate x DIR --team other                     | team other not found
            service update shop_web --label-add LABEL=rival            | cannot change
            service update shop_web --label-rm LABEL                   | cannot change
            """)
    void badInputIsRefusedWithItsReason(String line, String reason) {
        Distribution.Result result = teams.follower()
                .cli(line.replace("LABEL", Ownership.STACK_LABEL).replace("DIR", dir + "/x").split(" "));

        assertThat(result.code()).isNotZero();
        assertThat(result.err()).contains(reason);
    }

    @Test
    void aSharedNetworkCanBeJoinedButNotRemoved() {
        teams.admin("network create common");
        String join = teams.service("shop2", "joined", "--replicas 0 --network common");
        assertThat(teams.as("ci", join).err()).contains("not found");

        teams.admin("team update shop --networks common");

        succeed(teams.as("ci", join));
        succeed(teams.as("ci", "service rm shop2_joined"));
        assertThat(teams.as("ci", "network rm common").err()).contains("is not in a stack of your teams");
    }

    @Test
    void aWatchSkipsOtherTeamsAndEndsWithItsTeam() {
        teams.admin("team create brief");
        teams.admin("cluster certificate bert " + dir + "/bert --role deployer --team brief");
        try (OsmiaClient bert = teams.client("bert")) {
            WatchRequest.Builder request = WatchRequest.newBuilder();
            request.addEntriesBuilder().setKind("config").setAction(WatchActionKind.WATCH_ACTION_CREATE);
            Iterator<WatchMessage> watch =
                    WatchGrpc.newBlockingStub(bert.channel()).withDeadlineAfter(Node.SOON).watch(request.build());
            watch.next();
            for (String stack : List.of("rival", "brief")) {
                teams.admin(
                        "config create %s_seen %s/data --label %s=%1$s".formatted(stack, dir, Ownership.STACK_LABEL));
            }
            assertThat(watch.next().toString()).contains("brief_seen").doesNotContain("rival");

            succeed(teams.as("bert", "config rm brief_seen"));
            teams.admin("team rm brief");

            assertThatThrownBy(watch::next).hasMessageContaining("your team has changed");
            assertThat(bert.services().list()).isEmpty();
        }
    }

    @Test
    void aDeployersShellChangesItsServicesAndReadsNoFileOfTheNode() throws Exception {
        assertThat(succeed(teams.ssh("service scale shop_web=1 && service ls | get name"))).contains("shop_web")
                .doesNotContain("rival");
        assertThat(teams.ssh("service rm rival_web").err()).contains("not found");
        assertThat(teams.ssh("config create shop_file " + dir + "/data").err()).contains("needs the role operator");
    }

    @Test
    void aSessionOfTheDashboardHasTheTeamsOfItsCertificate() throws Exception {
        try (HttpClient http = HttpClient.newHttpClient();
                PageSocket page = new PageSocket(PageSocket.Login.at(http, succeed(teams.as("ci", "dashboard"))))) {
            assertThat(page.next(0).toString()).contains("\"role\":\"deployer\"");
            assertThat(page.call("Overviews/WatchServices", "{}").toString()).contains("shop_web")
                    .doesNotContain("rival");
        }
    }
}
