package io.osmia.raft.internal.disk;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RatisFieldTest {

    @ParameterizedTest
    @EnumSource
    void thisVersionOfRatisHasTheField(RatisField field) {
        assertThatCode(field::field).doesNotThrowAnyException();
    }

    @Test
    void anObjectOfAnotherClassCountsAsAMissingField() {
        assertThatThrownBy(() -> RatisField.LOG_WORKER.read("no log")).isInstanceOf(NoSuchFieldException.class);
    }
}
