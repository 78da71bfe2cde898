package io.osmia.migrations;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.store.machine.LocalStore;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GitMessagesTest {

    private static final String RECORD = """
            {"request":{"answer":{"warnings":["%1$s"],"error":"%1$s"}},"deployment":{"began":1790000000001,"reason":"%1$s"},\
            "notes":{"warnings":["a plain warning",".env, line 1: %1$s"]}}""";

    @AutoClose
    private final LocalStore store = new LocalStore(() -> Instant.EPOCH);
    private final GitStacks stacks = new GitStacks(store);

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            variables that are not set and count as empty: word4711 | variables that are not set and count as empty: ***
            PW is a number, and becomes 4711                        | PW is a number, and becomes ***
            there is no anchor &word4711                            | there is no anchor &***
            the tag !word4711 is unknown                            | the tag !***
            PW: '${word4711!}' is not of the form ${NAME}           | PW: '${***
            the name 'word 4711' has a blank                        | the name '***
            """)
    void quotedValuesAreRemoved(String stored, String wanted) {
        stacks.add("shop", RECORD.formatted(stored));

        stacks.migrate(GitMessages::edits);

        assertThat(stacks.get("shop").json()).hasToString(RECORD.formatted(wanted));
        assertThat(GitMessages.edits(store.view())).isEmpty();
    }

    @Test
    void otherMessagesAndDamagedRecordsStay() {
        stacks.add("shop", RECORD.formatted("the name 'web' is taken"));
        stacks.addDamaged();

        assertThat(GitMessages.edits(store.view())).isEmpty();
    }
}
