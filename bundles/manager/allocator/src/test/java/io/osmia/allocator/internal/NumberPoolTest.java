package io.osmia.allocator.internal;

import static org.assertj.core.api.Assertions.assertThat;
import org.junit.jupiter.api.Test;

class NumberPoolTest {

    private final NumberPool numbers = new NumberPool(5, 7);

    @Test
    void aNumberIsGivenAgainAsLateAsPossible() {
        assertThat(numbers.next("a")).hasValue(5);
        assertThat(numbers.release("a", 5)).isTrue();
        assertThat(numbers.next("b")).hasValue(6);
        assertThat(numbers.next("b")).hasValue(7);
        assertThat(numbers.next("b")).hasValue(5);
        assertThat(numbers.next("b")).isEmpty();
    }

    @Test
    void nobodyTakesWhatAnotherHas() {
        numbers.take("a", 6);
        numbers.take("b", 6);
        assertThat(numbers.owner(6)).hasValue("a");
        assertThat(numbers.release("b", 6)).isFalse();
        assertThat(numbers.next("b")).hasValue(7);
        assertThat(numbers.next("b")).hasValue(5);
        assertThat(numbers.next("b")).isEmpty();
    }
}
