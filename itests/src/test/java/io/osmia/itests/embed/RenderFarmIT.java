package io.osmia.itests.embed;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.ExampleProject;
import io.osmia.itests.harness.OnDisk;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@LongTest
class RenderFarmIT {

    @Test
    void theOtherNodesRenderTheStripsOfTheNodeThatEnds(@TempDir(factory = OnDisk.class) Path dir) throws Exception {
        Distribution.Result result =
                ExampleProject.build("render-farm", dir).run("com.example.farm.RenderFarm", dir.toString());

        assertThat(result.code()).as(result.out() + result.err()).isZero();
        assertThat(result.out()).containsSubsequence("node-1 begins strip", "node-1 has ended", "wrote ");
        List<Integer> rendered = result.out().lines().filter(line -> line.matches("node-[23] has rendered strip .*"))
                .map(line -> Integer.valueOf(line.substring(line.lastIndexOf(' ') + 1))).toList();
        assertThat(rendered).hasSameElementsAs(IntStream.range(0, 12).boxed().toList());
        assertThat(dir.resolve("picture.png")).isNotEmptyFile();
    }
}
