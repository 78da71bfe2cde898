package io.osmia.shell.internal.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlowLoginTest {

    @ParameterizedTest
    @CsvSource({"connecttimeout none, true", "connecttimeout 60, false", "proxyjump bastion, false",
        "proxycommand tailscale nc %h %p, false"})
    void onlyADirectLoginWithoutATimeoutGetsOurs(String setting, boolean getsOurs) {
        assertThat(new SshSettings(List.of(setting)).missingTimeouts().contains("-oConnectTimeout=10"))
                .isEqualTo(getsOurs);
    }

    @Test
    void messagesAreShownOnlyWhileALoginIsSlow() {
        List<String> shown = new ArrayList<>();
        LoginMessages messages = new LoginMessages(shown::add);
        messages.add("To authenticate, visit:");
        assertThat(shown).isEmpty();

        messages.loginIsSlow();
        messages.add("https://login.example.org/a/1");
        messages.endLogin();
        messages.add("a later error");
        assertThat(shown).containsExactly("To authenticate, visit:", "https://login.example.org/a/1");
        assertThat(messages.last()).endsWith("a later error");
    }
}
