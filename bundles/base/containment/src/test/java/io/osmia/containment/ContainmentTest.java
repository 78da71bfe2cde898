package io.osmia.containment;

import static org.assertj.core.api.Assertions.assertThat;
import org.junit.jupiter.api.Test;
import org.osgi.framework.Version;

class ContainmentTest {

    private static final InstalledPlugin<String> ACME = new InstalledPlugin<>("", "acme", Version.valueOf("1.0.0"), 7);

    @Test
    void aPluginThatIsSetAsideIsInTroubleAndTheReasonIsKnown() {
        Containment containment = new Containment();
        PluginFault fault = PluginFault.thrown(ACME, new IllegalStateException("broken"));
        assertThat(containment.count(fault)).isFalse();
        assertThat(containment.count(fault)).isFalse();
        assertThat(containment.trouble(7)).isEmpty();
        assertThat(containment.count(fault)).isTrue();
        assertThat(containment.trouble(7)).contains(
                "acme@1.0.0 failed: java.lang.IllegalStateException: broken; it is not used until it is replaced");
        assertThat(containment.trouble(8)).isEmpty();
    }
}
