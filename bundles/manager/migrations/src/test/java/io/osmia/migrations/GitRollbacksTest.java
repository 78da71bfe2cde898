package io.osmia.migrations;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonParser;
import com.google.protobuf.Timestamp;
import io.osmia.model.Ownership;
import io.osmia.store.Table;
import io.osmia.store.machine.LocalStore;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class GitRollbacksTest {

    private static final String RECORD = """
            {"source":{"stack":"shop"},"deployment":{"began":100000,"watched":{"shop_web":"stack.yml, line 2"},%s}}""";

    @AutoClose
    private final LocalStore store = new LocalStore(() -> Instant.EPOCH);
    private final GitStacks stacks = new GitStacks(store);

    @Test
    void aStartingCommitFailsIfAWatchedServiceHasRolledBack() {
        stacks.add("shop", RECORD.formatted("\"state\":\"STARTING\""));
        service("shop", "web", UpdateState.ROLLBACK_COMPLETED, 101);

        stacks.migrate(GitRollbacks::edits);

        assertThat(stacks.get("shop").json()).isEqualTo(JsonParser.parseString(RECORD.formatted(
                """
                "state":"FAILED","reason":"%1$s","verdict":{"deployments":[],"ready":false,"failure":"%1$s","failedService":""}"""
                        .formatted("stack.yml, line 2: service shop_web: its update was rolled back"))));
        assertThat(GitRollbacks.edits(store.view())).isEmpty();
    }

    @Test
    void anInterruptedCommitFailsIfOneOfItsWritesWasRolledBack() {
        stacks.add("shop", RECORD.formatted("\"state\":\"WRITING\""));
        service("shop", "cache", UpdateState.ROLLBACK_COMPLETED, 99);
        service("blog", "db", UpdateState.ROLLBACK_STARTED, 101);
        service("shop", "db", UpdateState.ROLLBACK_STARTED, 101);

        stacks.migrate(GitRollbacks::edits);

        assertThat(GitRecord.text(stacks.get("shop").part("deployment"), "reason"))
                .isEqualTo("service shop_db: its update was rolled back");
    }

    @Test
    void aCommitWhoseServicesStillUpdateIsLeftToTheAddOn() {
        stacks.add("shop", RECORD.formatted("\"state\":\"STARTING\""));
        service("shop", "web", UpdateState.UPDATING, 101);
        service("shop", "unwatched", UpdateState.ROLLBACK_COMPLETED, 101);

        assertThat(GitRollbacks.edits(store.view())).isEmpty();
    }

    @Test
    void finishedCommitsThoseWithAVerdictAndDamagedRecordsStay() {
        stacks.add("finished", RECORD.formatted("\"state\":\"DEPLOYED\""));
        stacks.add("judged", RECORD.formatted("\"state\":\"STARTING\",\"verdict\":{}"));
        stacks.addDamaged();
        service("shop", "web", UpdateState.ROLLBACK_COMPLETED, 101);

        assertThat(GitRollbacks.edits(store.view())).isEmpty();
    }

    private void service(String stack, String key, UpdateState state, long startedSecond) {
        Service.Builder service = Service.newBuilder().setId(stack + key);
        service.getSpecBuilder().getAnnotationsBuilder().setName(stack + "_" + key).putLabels(Ownership.STACK_LABEL,
                stack);
        service.getUpdateStatusBuilder().setState(state).setStartedAt(Timestamp.newBuilder().setSeconds(startedSecond));
        store.update(0, tx -> tx.create(Table.SERVICES, service.build()));
    }
}
