package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.broken.CostStrategy;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.problems.Operator;
import io.osmia.model.Ownership;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A vendor's strategy with all optional interfaces, used through a follower. */
class StrategiesIT {

    private static final String COMPONENT = """
            <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.4.0" name="acme">
              <implementation class="io.osmia.itests.broken.CostStrategy"/>
              <service><provide interface="io.osmia.api.scheduling.SchedulingStrategy"/></service>
            </scr:component>""";
    private static final String SLEEP = " osmia/host sleep 1000";

    @TempDir(factory = OnDisk.class)
    Path dir;

    @Test
    void aGangWaitsAsAWholeUntilAnUpdateMakesItFit() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Operator operator = new Operator(cluster.found("m1", "--generic-node-resources", "seat=2"));
            operator.runs("service create --name train --replicas 3 --strategy gang --generic-resource seat=1"
                    + " osmia/host sleep 1000");
            operator.awaits("task why train.3", "places\\s+the\\s+3\\s+waiting\\s+tasks\\s+together");
            assertThat(operator.manager().tasks()).extracting(Task::getNodeId).containsOnly("");

            operator.runs("service update train --generic-resource-rm seat --update-monitor 1s --wait --timeout 1m");
            assertThat(operator.manager().running()).hasSize(3);
        }
    }

    @Test
    void aStrategyGetsItsInputsCombinesRefusesAndSurvivesABadLabel() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            cluster.found("m1", "--generic-node-resources", "seat=1");
            Node follower = cluster.joinManager("m2");
            cluster.awaitAllReady();
            Operator operator = new Operator(follower);
            operator.runs("service create --name old --replicas 0 --strategy acme osmia/host:beta sleep 1000");
            operator.runs("plugin install --all", jar());
            operator.runs("service create --name db --strategy least-loaded --constraint node.hostname==m2" + SLEEP);
            operator.awaits("task why db.1", "m2 +1 +1\nm1 +- +unsuitable: node.hostname==m2");

            operator.runs("service create --name bad --strategy acme --label acme.cost=0,5" + SLEEP);
            operator.awaits("task why bad.1", "NumberFormatException.*0,5");
            operator.runs("service create --name web --strategy spread:1,acme:2" + SLEEP);
            operator.awaits("task why web.1", "(?s)on m2\n.*Strategy: spread:1,acme:2\n.*m2 +2 +1 +4\nm1 +1 +2 +5");
            assertThat(operator.runs("strategy ls")).containsPattern("acme +1.0.0 +active +3");
            operator.runs("service update bad --label-add acme.cost=0.5");
            operator.awaits("task why bad.1", "on m2");
            operator.runs("cluster what-if --scale web=2 --strategy least-loaded,spread");

            assertThat(follower.cli("service", "update", "web", "--image", "osmia/host:beta").err())
                    .contains("strategy acme refuses the service: image osmia/host:beta has no price");
            assertThat(follower.cli("service", "create", "--name", "x", "--strategy", "acme", "osmia/host:beta", "true")
                    .err())
                    .contains("has no price");
            operator.runs("service scale old=1");
            assertThat(follower.cli("service", "update", "web", "--strategy", "acme:0").err())
                    .contains("from 1 to 100");
            assertThat(follower.cli("cluster", "update", "--label-add", "osmia.strategy=acme:0").err())
                    .contains("from 1 to 100");
            operator.runs("cluster update --label-add osmia.strategy=spread:2,least-loaded:1");
            operator.runs("service update db --strategy spread,least-loaded");
            operator.awaits("task why db.1", "m2 +1.00 +1.00 +2.00");
            givesWayToAHigherPriority(follower, operator);
        }
    }

    /** {@link PrioritiesIT} has the loss of a node. */
    private static void givesWayToAHigherPriority(Node node, Operator operator) {
        operator.runs("team create shop");
        operator.runs("service create --name batch --strategy binpack --generic-resources seat=1" + SLEEP);
        operator.awaits("task why batch.1", "RUNNING");
        String create = "service create --name shop_db --label " + Ownership.STACK_LABEL
                + "=shop --strategy binpack --priority 5 --generic-resources seat=1" + SLEEP;
        assertThat(node.cli(create.split(" ")).err()).containsIgnoringWhitespaces("team shop has at most 0");

        operator.runs("team update shop --max-priority 5");
        operator.runs(create);

        operator.awaits("task why shop_db.1", "RUNNING .*\nPriority: it preempts batch.1");
    }

    private String jar() throws IOException {
        return Files.write(dir.resolve("acme.jar"), PluginJars.with(PluginJars.shipped("osmia-strategy-random.jar"),
                Map.of("Bundle-SymbolicName", "acme", "Bundle-Version", "1.0.0", "Osmia-Plugin", "strategy;name=acme",
                        "Osmia-Spi", "[1.5,2)", "Service-Component", "acme.xml", "DynamicImport-Package", "*"),
                Map.of("acme.xml", COMPONENT.getBytes(StandardCharsets.UTF_8), PluginJars.entry(CostStrategy.class),
                        PluginJars.code(CostStrategy.class))))
                .toString();
    }
}
