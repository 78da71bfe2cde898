package io.osmia.stack.api;

import com.google.protobuf.ByteString;
import io.osmia.stack.Stack;
import io.osmia.stack.model.StackException;
import io.osmia.wire.osmia.DeployStackRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import static org.assertj.core.api.Assertions.assertThat;

class PasswordsInMessagesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            .env  | PW=a$R4711         | user: a
            .env  | PW="a${R4711}"     | user: a
            .env  | PW=a${4711}        | user: a
            .env  | PW=a${R4711?4711}  | user: a
            .env  | PW=pass4711        | stop_grace_period: $PW
            .env  | PW=pass4711        | read_only: $PW
            a.env | PW=a$R4711         | env_file: a.env
            a.env | PW: 4711           | env_file: [{path: a.env, format: raw}]
            a.env | A=b                | environment: {PW: a$R4711}
            a.env | A=b                | environment: {PW: $R4711}
            a.env | A=b                | environment: {PW: 'a${4711}'}
            a.env | A=b                | environment: {PW: *R4711 }
            a.env | A=b                | environment: {PW: !R4711 }
            """)
    void aMessageNamesTheLineAndNoPartOfTheValue(String file, String variable, String key) {
        DeployStackRequest request = DeployStackRequest.newBuilder().putFiles(file, ByteString.copyFromUtf8(variable))
                .putFiles("compose.yaml", ByteString.copyFromUtf8("services: {a: {image: a, " + key + "}}")).build();
        List<String> messages = new ArrayList<>();

        try {
            Stack.read("shop", new RequestFiles(request, _ -> {}).input(), messages::add);
        } catch (StackException e) {
            messages.addAll(e.problems());
        }

        assertThat(messages).singleElement().asString().contains(", line 1").doesNotContain("4711");
    }
}
