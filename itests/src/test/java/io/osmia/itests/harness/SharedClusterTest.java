package io.osmia.itests.harness;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

class SharedClusterTest {

    private static final List<String> EVENTS = new ArrayList<>();

    @ExtendWith(SharedCluster.class)
    static class Sample {

        @TempDir
        static Path dir;

        @BeforeAll
        static void start() throws IOException {
            Files.createFile(dir.resolve("state")); // fails in a used folder
            EVENTS.add("start");
        }

        @AfterAll
        static void stop() {
            EVENTS.add("stop");
        }

        @Nested
        class Cases {

            @ParameterizedTest
            @ValueSource(strings = {"pass", "skip", "fail", "fail", "pass", "pass"})
            void run(String outcome) {
                EVENTS.add(outcome);
                Assumptions.assumeFalse(outcome.equals("skip"));
                assertThat(outcome).isEqualTo("pass");
            }
        }
    }

    @Test
    void onlyAFailedCaseCostsANewCluster() {
        SummaryGeneratingListener results = new SummaryGeneratingListener();

        LauncherFactory.create().execute(
                LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectClass(Sample.class))
                        .build(),
                results);

        assertThat(String.join(" ", EVENTS))
                .isEqualTo("start pass skip fail stop start fail stop start pass pass stop");
        assertThat(results.getSummary().getTotalFailureCount()).isEqualTo(2);
    }
}
