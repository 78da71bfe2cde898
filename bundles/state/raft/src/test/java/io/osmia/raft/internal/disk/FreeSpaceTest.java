package io.osmia.raft.internal.disk;

import static org.assertj.core.api.Assertions.assertThat;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FreeSpaceTest {

    private static final long MIB = 1 << 20;

    private long usable = 100 * MIB;
    private long nanos;
    private int looks;
    private final FreeSpace space = new FreeSpace(this::look, () -> nanos, 10 * MIB);

    private long look() {
        looks++;
        return usable;
    }

    @Test
    void itLooksAtTheDiskOnceASecondAndAfterEachMebibyte() {
        assertThat(space.low()).isFalse();
        assertThat(space.low()).isFalse();
        assertThat(looks).isEqualTo(1);
        nanos += Duration.ofSeconds(1).toNanos();
        assertThat(space.low()).isFalse();
        assertThat(looks).isEqualTo(2);
        space.written(MIB);
        usable = 9 * MIB;
        assertThat(space.low()).isTrue();
        assertThat(looks).isEqualTo(3);
    }

    @Test
    void whileThereIsTooLittleItLooksEachTime() {
        usable = 0;
        assertThat(space.low()).isTrue();
        usable = 100 * MIB;
        assertThat(space.low()).isFalse();
    }

    @Test
    void theNextSnapshotIsReckonedIn() {
        space.snapshotBytes(95 * MIB);
        assertThat(space.low()).isTrue();
        assertThat(space.roomFor(90 * MIB)).isTrue();
        assertThat(space.roomFor(91 * MIB)).isFalse();
    }

    @Test
    void removalsUseTheOpenSegmentBeforeTheReserve(@TempDir Path dir) {
        Path file = dir.resolve("reserve");
        FreeSpace kept = new FreeSpace(new FreeSpace.Disk(this::look, this::look, () -> 10_000), () -> nanos, 10 * MIB,
                new ReserveFile(file, MIB));
        kept.keepReserve();
        usable = 0;
        assertThat(kept.roomForRemoval(6_000)).isTrue();
        assertThat(file).exists();
        assertThat(kept.roomForRemoval(6_000)).as("while the first one is on its way to the disk").isFalse();
        assertThat(file).doesNotExist();
    }

    @Test
    void removalsGetTheSpaceThatIsKeptForThem(@TempDir Path dir) {
        Path file = dir.resolve("reserve");
        LongSupplier free = () -> usable - file.toFile().length();
        FreeSpace kept = new FreeSpace(new FreeSpace.Disk(free, free, () -> 0), () -> nanos, 10 * MIB,
                new ReserveFile(file, 10 * MIB));
        kept.keepReserve();
        assertThat(file).hasSize(10 * MIB);

        usable = 10 * MIB;
        assertThat(kept.low()).isTrue();
        assertThat(kept.roomForRemovals()).isTrue();
        assertThat(file).doesNotExist();
        assertThat(kept.low()).as("it is for removals alone").isTrue();
        kept.keepReserve();
        assertThat(file).doesNotExist();
        usable = 2 * MIB;
        assertThat(kept.roomForRemovals()).isFalse();

        usable = 30 * MIB;
        kept.keepReserve();
        assertThat(file).exists();
        assertThat(kept.low()).isFalse();
    }
}
