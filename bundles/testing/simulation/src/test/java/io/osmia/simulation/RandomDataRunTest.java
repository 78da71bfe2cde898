package io.osmia.simulation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RandomDataRunTest {

    @Test
    void slotsStayWithTheirDataAndAllServicesConverge() {
        Seeds.check(20, RandomDataRun::new);
    }

    @Test
    void thatAlsoHoldsWhileMountsAndPoliciesChangeOften() {
        Seeds.check(10, seed -> new RandomDataRun(seed, RandomDataRun.Steps.MANY_MOUNTS));
    }

    @ParameterizedTest
    @ValueSource(longs = {
        100002694, // a command names a writer whose waiting successor only reads
        100004475, // a slot gets a written volume back, and misses a copy of its other one
        100007432, // a service adds a volume that others write on another node
        101000964, // a service mounts a volume again that has got new users meanwhile
        101003607, // a reader that was placed before its writers runs in the former engine
        101004571, // a kept task fails, and the node of its successor is lost
        101007209, // a release stops a task with a host port, and gives it up
    })
    void whatOnceFailedWithManyChangesDoesNotFailAgain(long seed) {
        new RandomDataRun(seed, RandomDataRun.Steps.MANY_MOUNTS).check();
    }

    @ParameterizedTest
    @ValueSource(longs = {
        53000179, // a slot has a written volume on one node, and an unused one on another
        54001659, // a release to any node, while the running task has a further volume
        54002684, // a job is the only writer that a waiting reader has
        54003155, // the node holds an update back for a lost volume that the running task does not mount
        55000563, // releases have chosen places without files in both engines of a node
        55000954, // the node of a volume that has only readers is removed
        55005545, // the writers return, while a reader runs in the former engine
        55008620, // the cluster's label makes a task disposable that its node holds back
        61008373, // a reader that was placed before the first report creates a deleted folder anew
        64006881, // a disposable task has the name of a removed writer, and draws a reader to its copy
    })
    void whatOnceFailedDoesNotFailAgain(long seed) {
        new RandomDataRun(seed).check();
    }

    @ParameterizedTest
    @ValueSource(longs = {
        35001110, // a slot uses a copy of one volume, and only misses a copy of the other
        37000613, // one of two writers that are deployed again finds a further copy
        38009728, // a return to the copy of one volume would leave another that is shared
        39003933, // a disposable task has to be scaled away for the advised restore
        41001863, // a reader still waits for a lost folder after its writers have begun anew
    })
    void whatOnceFailedWithFixedMountsDoesNotFailAgain(long seed) {
        new RandomDataRun(seed, RandomDataRun.Steps.DISCARDS).check();
    }

    @ParameterizedTest
    @ValueSource(longs = {
        259, // a disposable task creates the deleted folder of another service anew
        30000083, // the node of a task goes down while its slot waits for the choice of a copy
        31000792, // the data begin to count during a start-first update
        32000695, // a reader finds the files of a restore that broke off
        33000909, // the data begin to count during a rebalance
    })
    void whatOnceFailedWithoutDiscardsDoesNotFailAgain(long seed) {
        new RandomDataRun(seed, RandomDataRun.Steps.BASIC).check();
    }
}
