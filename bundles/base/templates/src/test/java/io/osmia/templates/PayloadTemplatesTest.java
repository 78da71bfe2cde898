package io.osmia.templates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.protobuf.ByteString;
import io.osmia.wire.swarmkit.Driver;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Rule 9.6.4. */
class PayloadTemplatesTest {

    private static final Driver GO = Driver.newBuilder().setName("golang").build();

    private static final TaskData DATA = new TaskData(
            new TaskData.Service("s1", "web", Map.of()),
            new TaskData.Node("n1", "host-1", "x86_64", "linux"),
            new TaskData.Task("t1", "web.2.t1", "2"));

    private static String expand(String text, byte[] secret) throws TemplateException {
        ByteString data = ByteString.copyFromUtf8(text);
        PayloadTemplates.check(GO, data);
        return PayloadTemplates.expand(GO, data, DATA, Map.of(PayloadTemplates.SECRET, name -> Optional.of(secret)))
                .toStringUtf8();
    }

    @Test
    void theDataAreExpandedForATask() throws Exception {
        assertThat(expand("{{.Task.Slot}} {{secret `pw`}}", new byte[] {'x'})).isEqualTo("2 x");
    }

    @Test
    void whatIsNoTextIsRefused() {
        assertThatThrownBy(() -> expand("{{secret `pw`}}", new byte[] {-1}))
                .hasMessage("template, line 1, column 3: this secret is not a text in UTF-8");
        assertThatThrownBy(() -> PayloadTemplates.check(GO, ByteString.copyFrom(new byte[] {-1})))
                .hasMessage("not a text in UTF-8, as templates have to be");
    }

    @Test
    void aFileHasALimitInBytes() {
        assertThatThrownBy(
                () -> expand("{{$x := `" + "\u20ac".repeat(100_000) + "`}}{{range 5}}{{$x}}{{end}}", new byte[0]))
                .hasMessage("the result is longer than 1024000 bytes");
    }

    @Test
    void anotherTypeOfTemplateIsRefused() {
        Driver other = Driver.newBuilder().setName("jinja").build();
        assertThatThrownBy(() -> PayloadTemplates.check(other, ByteString.EMPTY))
                .hasMessage("unrecognized template type: jinja");
    }
}
