package io.osmia.scheduler.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.DiscreteGenericResource;
import io.osmia.wire.swarmkit.GenericResource;
import io.osmia.wire.swarmkit.NamedGenericResource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GenericAccountingTest {

    private final GenericAccounting ledger = new GenericAccounting();

    @ParameterizedTest
    @CsvSource({"2, true", "3, true", "4, false"})
    void asManyFitAsThereAre(long wanted, boolean fits) {
        ledger.describe(List.of(count("apple", 3)));
        assertThat(ledger.fits(List.of(count("apple", wanted)))).isEqualTo(fits);
        ledger.describe(List.of(item("apple", "red"), item("apple", "green"), item("apple", "blue")));
        assertThat(ledger.fits(List.of(count("apple", wanted)))).isEqualTo(fits);
    }

    @Test
    void eachKindIsCountedByItselfAndGivenBack() {
        List<GenericResource> all =
                List.of(count("apple", 3), item("gpu", "a"), item("gpu", "b"), count("pear", 4));
        ledger.describe(all);
        List<GenericResource> chosen =
                ledger.choose(List.of(count("apple", 2), count("gpu", 1), count("pear", 4)));
        assertThat(chosen).containsExactly(count("apple", 2), item("gpu", "a"), count("pear", 4));
        ledger.take(chosen);
        assertThat(ledger.free()).containsExactly(count("apple", 1), item("gpu", "b"));
        assertThat(ledger.fits(List.of(count("apple", 1), count("pear", 1)))).isFalse();
        ledger.giveBack(chosen);
        assertThat(ledger.free()).isEqualTo(all);
    }

    @Test
    void nothingIsFreeThatTheNodeDoesNotDescribeAnyMore() {
        ledger.describe(List.of(count("apple", 5), item("gpu", "a"), item("gpu", "b")));
        ledger.take(List.of(count("apple", 3), item("gpu", "a")));
        ledger.describe(List.of(count("apple", 2), item("gpu", "a")));
        assertThat(ledger.free()).isEmpty();
        ledger.giveBack(List.of(count("apple", 3), item("gpu", "a")));
        assertThat(ledger.free()).containsExactly(count("apple", 2), item("gpu", "a"));
    }

    @Test
    void aKindMayBecomeACountOrNames() {
        ledger.describe(List.of(count("apple", 3), item("gpu", "a")));
        ledger.take(List.of(count("apple", 1), item("gpu", "a")));
        ledger.describe(List.of(item("apple", "red"), count("gpu", 2)));
        assertThat(ledger.free()).containsExactly(item("apple", "red"), count("gpu", 2));
        ledger.giveBack(List.of(count("apple", 1), item("gpu", "a")));
        assertThat(ledger.free()).containsExactly(item("apple", "red"), count("gpu", 2));
    }

    private static GenericResource count(String kind, long value) {
        return GenericResource.newBuilder()
                .setDiscreteResourceSpec(DiscreteGenericResource.newBuilder().setKind(kind).setValue(value))
                .build();
    }

    private static GenericResource item(String kind, String value) {
        return GenericResource.newBuilder()
                .setNamedResourceSpec(NamedGenericResource.newBuilder().setKind(kind).setValue(value))
                .build();
    }
}
