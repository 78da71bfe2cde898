package io.osmia.raft.internal.service;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.ByteString;
import java.util.List;
import org.junit.jupiter.api.Test;

class ComparisonResultTest {

    private static final ByteString A = ByteString.copyFromUtf8("a");
    private static final ByteString B = ByteString.copyFromUtf8("b");
    private static final ByteString C = ByteString.copyFromUtf8("c");

    @Test
    void whoAgreesWithAllThatAnswerIsFine() {
        assertThat(ComparisonResult.of(A, List.of(), 1)).isEqualTo(ComparisonResult.EQUAL);
        assertThat(ComparisonResult.of(A, List.of(A, A), 3)).isEqualTo(ComparisonResult.EQUAL);
        assertThat(ComparisonResult.of(A, List.of(), 3)).as("nobody answers").isEqualTo(ComparisonResult.EQUAL);
    }

    @Test
    void theMajorityDecides() {
        assertThat(ComparisonResult.of(A, List.of(B, B), 3)).isEqualTo(ComparisonResult.IN_THE_MINORITY);
        assertThat(ComparisonResult.of(A, List.of(A, B), 3)).isEqualTo(ComparisonResult.WITH_THE_MAJORITY);
        assertThat(ComparisonResult.of(A, List.of(B, B, B, C), 5)).isEqualTo(ComparisonResult.IN_THE_MINORITY);
    }

    @Test
    void aMajorityIsOneOfAllMembersAndNotOfThoseThatAnswer() {
        assertThat(ComparisonResult.of(A, List.of(B), 2)).isEqualTo(ComparisonResult.NO_MAJORITY);
        assertThat(ComparisonResult.of(A, List.of(B), 3)).isEqualTo(ComparisonResult.NO_MAJORITY);
        assertThat(ComparisonResult.of(A, List.of(B, C), 3)).isEqualTo(ComparisonResult.NO_MAJORITY);
        assertThat(ComparisonResult.of(A, List.of(B, B), 5)).isEqualTo(ComparisonResult.NO_MAJORITY);
    }
}
