package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Follows a round of reboots. A machine under systemd-nspawn only shuts down, so the test boots it again. */
final class RebootWatch {

    private RebootWatch() {}

    /** Returns the machines in the order in which they have shut down. */
    static List<Machine> bootEachOnce(List<Machine> machines) throws IOException, InterruptedException {
        List<Machine> order = new ArrayList<>();
        while (order.size() < machines.size()) {
            Site.await("the next reboot", () -> assertThat(off(machines)).isNotEmpty());
            Machine next = assertThat(off(machines)).singleElement().isNotIn(order).actual();
            Site.progress(next + " has shut down");
            next.boot();
            order.add(next);
        }
        return order;
    }

    private static List<Machine> off(List<Machine> machines) throws IOException {
        List<Machine> off = new ArrayList<>();
        for (Machine machine : machines) {
            if (machine.isOff()) {
                off.add(machine);
            }
        }
        return off;
    }

    /** The clients of a machine fail during its own turn. A request that another turn costs them would begin a second outage. */
    static void assertOneOutage(Machine machine, List<String> answers) {
        List<String> firstFailures = IntStream.range(1, answers.size())
                .filter(i -> answers.get(i - 1).startsWith("200") && !answers.get(i).startsWith("200"))
                .mapToObj(i -> answers.get(i) + " after " + answers.get(i - 1)).toList();
        assertThat(firstFailures).as("outages at %s, in %d requests", machine, answers.size()).hasSize(1);
    }
}
