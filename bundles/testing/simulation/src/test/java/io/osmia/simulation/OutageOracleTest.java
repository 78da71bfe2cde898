package io.osmia.simulation;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.simulation.OutageOracle.Cause;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OutageOracleTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final SimulatedCluster cluster = new SimulatedCluster(1);
    private final OutageOracle oracle = new OutageOracle(cluster);

    private void failFor(int minutes, String service) {
        for (int minute = 0; minute < minutes; minute++) {
            cluster.run(MINUTE);
            oracle.check(Map.of(service, service + " does not answer"), MINUTE);
        }
    }

    @Test
    void aCauseExcusesOnlyItsServiceAndThoseThatNeedIt() {
        oracle.allow(Cause.DATABASE_UPDATE, "db", Duration.ofHours(1));

        assertThatCode(() -> failFor(1, "web")).doesNotThrowAnyException();
        assertThatThrownBy(() -> failFor(1, "worker")).hasMessageContaining("only while a fault explains it");
    }

    @Test
    void anAlertForAnotherServiceDoesNotReportAnOutage() {
        oracle.allow(Cause.MACHINE, "db", Duration.ofHours(1));
        oracle.received("CRITICAL tasks-failing shop_mail: Crash loop");

        assertThatThrownBy(() -> failFor(5, "web")).hasMessageContaining("names one of [db, web]");
    }

    @Test
    void anAlertForAServiceOfTheCauseReportsAnOutage() {
        oracle.allow(Cause.MACHINE, "db", Duration.ofHours(1));
        oracle.received("CRITICAL tasks-lost shop_db: 1 of 1 tasks are on nodes that are down");

        assertThatCode(() -> failFor(10, "web")).doesNotThrowAnyException();
    }
}
