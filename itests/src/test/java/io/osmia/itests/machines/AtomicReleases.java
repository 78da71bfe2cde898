package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import java.time.Duration;
import java.util.List;

/** Atomic deployments of an application with PostgreSQL, whose rollback would do harm (rules 3.18.6 and 3.18.10). */
final class AtomicReleases {
    private static final String DEPLOY = " osmia stack deploy -c /media/app.yml --resolve-image never app";
    private static final String STEPS = "select step from steps where step not like 'hold%' order by id";
    /** The rest after the reboot, and the whole observation. */
    private static final Duration VERDICT = Duration.ofMinutes(8);

    private final GuideCluster cluster;
    private final Machine database;
    private final Machine other;

    AtomicReleases(GuideCluster cluster) throws Exception {
        this.cluster = cluster;
        Machine first = cluster.machines.getFirst();
        cluster.afterEvent(() -> first.sh("osmia stack rm app"));
        first.sh(DEPLOY);
        database = cluster.withContainer("app_db");
        other = cluster.beside(database).getFirst();
    }

    void failDuringMigration() throws Exception {
        sql("insert into steps (step) values ('hold 2')");
        assertThat(other.sh("VERSION=2" + DEPLOY + " 2>&1 || echo exit $?"))
                .contains("service app_worker", "job app_migrate is rolled back when it has finished")
                .endsWith("exit 5");
        Site.await("the former worker", () -> assertThat(versions("worker")).containsExactly("1"));
        assertThat(versions("migrate")).containsExactly("2");

        sql("delete from steps where step = 'hold 2'");
        Site.await("the former migration", () -> assertThat(sql(STEPS)).endsWith("ended 1"));
        awaitHistory("rolled back");
        assertThat(sql(STEPS).lines()).containsExactly("begun 1", "ended 1", "begun 2", "ended 2", "begun 1",
                "ended 1");
        assertThat(versions("web")).containsExactly("1", "1", "1");
    }

    void rebootDuringObservation() throws Exception {
        other.sh("systemd-run -E VERSION=3 -E OBSERVE=90s -E HOME sh -c '" + DEPLOY
                + " --wait >/root/deploy.log 2>&1; echo exit $? >>/root/deploy.log'");
        awaitHistory("observing");
        database.sh("systemctl reboot");
        database.awaitOff();
        Site.await("web to exit",
                () -> assertThat(other.sh("osmia service ps --all app_web")).contains("non-zero exit (1)"));
        database.boot();

        Site.await("the verdict", VERDICT, () -> other.sh("grep '^exit' deploy.log"));
        assertThat(other.sh("cat deploy.log")).contains("evaluation is paused").endsWith("exit 0");
        assertThat(versions("web")).containsExactly("3", "3", "3");
        assertThat(sql(STEPS)).endsWith("ended 3");
        assertThat(other.sh("osmia status")).doesNotContain("rollback-failed", "deployment-failed");
    }

    private void awaitHistory(String state) {
        Site.await("the state " + state, () -> assertThat(other.sh("osmia stack history app")).contains(state));
    }

    private String sql(String query) throws Exception {
        return database.sh("osmia task exec app_db.1 psql -U postgres -Atc \"" + query + "\"");
    }

    private List<String> versions(String service) throws Exception {
        return cluster
                .onAll("docker ps -q -f name=app_" + service
                        + " | xargs -r docker inspect -f '{{.Config.Env}}' | grep -oP 'VERSION=\\K[0-9]' || true");
    }
}
