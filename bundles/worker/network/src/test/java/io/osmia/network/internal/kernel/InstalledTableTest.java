package io.osmia.network.internal.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.network.internal.kernel.RuleTable.Element;
import io.osmia.network.internal.kernel.RuleTable.Part;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class InstalledTableTest {

    private final List<String> accepted = new ArrayList<>();
    private String refused = "bad";
    private boolean exists;
    private final InstalledTable table = new InstalledTable((input, command) -> {
        boolean creates = input.startsWith("table ");
        if (input.contains(refused) || (!exists && !creates)) {
            throw new IOException("refused");
        }
        exists = true;
        accepted.add(input);
        return "";
    });

    private static RuleTable of(String... services) {
        Map<String, Part> parts = new TreeMap<>();
        List.of(services).forEach(service -> parts.put(service, Part.of(List.of(new Element("ports", service)))));
        return new RuleTable("t", "frame\n", parts);
    }

    @Test
    void aRefusedServiceKeepsNoOtherOut() throws Exception {
        table.keep(of("alpha", "bad", "later", "omega"));
        assertThat(String.join("", accepted)).contains("alpha", "later", "omega");
        accepted.clear();
        table.keep(of("alpha", "bad", "new", "omega"));
        assertThat(String.join("", accepted))
                .isEqualTo("delete element ip t ports { later }\nadd element ip t ports { new }\n");
    }

    @Test
    void aRefusedServiceIsTriedAgainAfterAnAudit() throws Exception {
        table.keep(of("alpha", "bad"));
        refused = "nothing";
        assertThat(table.keep(of("alpha", "bad"))).isFalse();
        table.audit();
        assertThat(table.keep(of("alpha", "bad"))).isTrue();
        assertThat(accepted).last().isEqualTo("add element ip t ports { bad }\n");
    }

    @Test
    void aDeletedTableComesBackWithTheNextChangeOrAudit() throws Exception {
        table.keep(of("alpha"));
        exists = false;
        accepted.clear();
        table.keep(of("alpha", "beta"));
        assertThat(String.join("", accepted)).contains("frame", "alpha", "beta");
        exists = false;
        table.audit();
        table.keep(of("alpha", "beta"));
        assertThat(accepted).last().isEqualTo(of("alpha", "beta").replacement());
    }

    @Test
    void aRefusedFrameIsAFailure() {
        refused = "frame";
        assertThatThrownBy(() -> table.keep(of("alpha"))).hasMessage("refused");
    }
}
