package io.osmia.shell.internal.command;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.client.connect.NotReachableException;
import io.osmia.shell.Shell;
import io.osmia.shell.process.ExitCode;
import io.osmia.shell.process.Surroundings;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComposeFlagsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stack -f a.yml -p up logs -f web         | stack logs --file=a.yml --project-name=up -f web
            -s stack stack --profile=x run web ls -f | -s stack stack run --profile=x web ls -f
            stack -f a.yml                           | stack -f a.yml
            stack -f                                 | stack -f
            run busybox stack -f a b                 | run busybox stack -f a b
            """)
    void theFlagsOfAProjectMayStandBeforeTheCommand(String given, String parsed) {
        assertThat(ComposeFlags.afterCommand(given.split(" "))).containsExactly(parsed.split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stack down -v                       | volumes stay
            stack up -d --force-recreate        | osmia stack restart
            stack run --rm --service-ports web  | give the ports or aliases to a service
            stack run -p 80:80 web              | -p names the stack
            stack stop -t 3                     | stop_grace_period
            stack --project-directory x up      | change to that folder
            stack up -c a.yml -f b.yml --compose | give either -c
            stack stop                          | there is no Compose project here
            stack rm                            | STACK
            """)
    void wrongUsageSaysWhatToDoInstead(String line, String advice) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        int code = new Shell(new Surroundings(InputStream.nullInputStream(), out, out, Map.of(), "",
                InstantSource.system(), _ -> {}, _ -> {
                    throw new NotReachableException("not asked");
                })).run(line.split(" "));

        assertThat(output.toString(StandardCharsets.UTF_8)).contains(advice);
        assertThat(code).isEqualTo(ExitCode.USAGE);
    }
}
