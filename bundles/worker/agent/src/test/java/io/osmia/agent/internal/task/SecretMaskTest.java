package io.osmia.agent.internal.task;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretMaskTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hunter2\\n                        | curl: http://app:hunter2@db   | curl: http://app:[secret]@db
            postgres://app:hunter2@db/shop   | wrong password hunter2        | wrong password [secret]
            postgres://app:hunter2@db/shop   | no postgres://app:hun...      | no [secret]...
            p@ss/word                        | http://app:p%40ss%2Fword@db   | http://app:[secret]@db
            PORT=1\\nKEY="abcdefgh"\\n         | exit (1): bad key abcdefgh    | exit (1): bad key [secret]
            {"user":"a","key":"abcdefgh"}    | bad key abcdefgh              | bad key [secret]
            one\\ntwo                         | read one two                  | read [secret]
            1                                | exit (1)                      | exit (1)
            """)
    void hidesAValueAndItsParts(String secret, String text, String shown) {
        assertThat(SecretMask.hide(text, Stream.of(secret.translateEscapes()))).isEqualTo(shown);
    }

    @Test
    void aNodeWithoutTheValuesWithholdsTheOutputOfAHealthCheck() {
        Task.Builder task = Task.newBuilder().setId("t");
        task.getSpecBuilder().getContainerBuilder().addSecretsBuilder().setSecretId("s");

        assertThat(new SecretMask(new PayloadCache(Duration.ZERO)).hide(task.build(), "unhealthy container: hunter2"))
                .isEqualTo("unhealthy container");
    }
}
