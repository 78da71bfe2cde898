package io.osmia.wire;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.Descriptors.Descriptor;
import org.junit.jupiter.api.Test;

class UndeclaredFieldTest {

    @Test
    void noNumberOfAMessageHasTwoMeanings() throws ReflectiveOperationException {
        assertThat(UndeclaredField.values()).extracting(field -> field.message.getName() + " " + field.number)
                .doesNotHaveDuplicates();
        for (UndeclaredField field : UndeclaredField.values()) {
            Descriptor declared = (Descriptor) field.message.getMethod("getDescriptor").invoke(null);
            assertThat(declared.findFieldByNumber(field.number)).as(field.name()).isNull();
        }
    }
}
