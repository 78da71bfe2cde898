package io.osmia.transport.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {

    private static final long MIB = 1 << 20;

    private final MemoryBudget budget = new MemoryBudget(8 * MIB, Duration.ofHours(1));

    private MemoryLease lease(MemoryShare share, long bytes) {
        MemoryLease lease = budget.lease(share);
        lease.add(bytes);
        return lease;
    }

    @Test
    void callersWithFewRightsLeaveRoomForOperators() {
        lease(MemoryShare.ANONYMOUS, MIB);
        lease(MemoryShare.VIEWERS, 5 * MIB);

        assertThatThrownBy(() -> lease(MemoryShare.ANONYMOUS, MIB)).hasMessageContaining("try again");
        assertThatThrownBy(() -> lease(MemoryShare.VIEWERS, MIB)).hasMessageContaining("try again");
        lease(MemoryShare.OPERATORS, 2 * MIB);
        assertThatThrownBy(() -> lease(MemoryShare.OPERATORS, MIB)).hasMessageContaining("try again");
    }

    @Test
    void smallLeasesPassAFullBudgetButOnlyThoseOfOperatorsWithoutEnd() {
        lease(MemoryShare.OPERATORS, 8 * MIB);
        for (long used = 0; used < 2 * MIB; used += MemoryBudget.SMALL) {
            lease(MemoryShare.ANONYMOUS, MemoryBudget.SMALL);
            lease(MemoryShare.OPERATORS, MemoryBudget.SMALL);
        }

        assertThatThrownBy(() -> lease(MemoryShare.ANONYMOUS, 1)).isInstanceOf(MemoryRefusal.class);
    }

    @Test
    void anAmountThatCanNeverFitDoesNotWait() {
        assertThatThrownBy(() -> budget.lease(MemoryShare.VIEWERS).await(6 * MIB))
                .hasMessageContainingAll("at least 6 MiB", "is 5 MiB");
    }

    @Test
    void aLimitedAmountWaitsAndGetsTheReturnedMemory() throws Exception {
        MemoryLease first = lease(MemoryShare.OPERATORS, 8 * MIB);
        FutureTask<Long> second = waitingForAll();
        FutureTask<Long> third = waitingForAll();

        assertThatThrownBy(() -> budget.lease(MemoryShare.OPERATORS).await(MIB)).hasMessageContaining("try again");
        first.close();

        assertThat(second.get(1, TimeUnit.MINUTES)).isEqualTo(8 * MIB);
        assertThat(third.get(1, TimeUnit.MINUTES)).isEqualTo(8 * MIB);
    }

    private FutureTask<Long> waitingForAll() {
        FutureTask<Long> used = new FutureTask<>(() -> {
            try (MemoryLease lease = budget.lease(MemoryShare.OPERATORS)) {
                lease.await(8 * MIB);
                return budget.used();
            }
        });
        Thread thread = Thread.ofPlatform().daemon().start(used);
        while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
            LockSupport.parkNanos(1);
        }
        return used;
    }

    @Test
    void aClosedLeaseTakesAndReturnsNothing() {
        MemoryLease lease = lease(MemoryShare.VIEWERS, MIB);
        lease.close();
        lease.add(2 * MIB);
        lease.release(MIB);
        lease.close();

        assertThat(budget.used()).isZero();
    }
}
