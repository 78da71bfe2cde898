package io.osmia.listener;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.transport.NativeCrypto;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the tests of a subclass with the JDK's TLS and signatures, and again with the native ones. */
@ParameterizedClass
@ValueSource(strings = {"never", "always"})
abstract class WithAndWithoutNative {

    @Parameter
    String setting;

    @BeforeParameterizedClassInvocation
    static void choose(String setting) {
        System.setProperty(NativeCrypto.SETTING, setting);
        assertThat(NativeCrypto.load()).as("why the native libraries do not load").isEmpty();
    }

    /** The libraries stay loaded; other tests of this JVM must not depend on that. */
    @AfterAll
    static void turnOff() {
        System.setProperty(NativeCrypto.SETTING, "never");
    }
}
