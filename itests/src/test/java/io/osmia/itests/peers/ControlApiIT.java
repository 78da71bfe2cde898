package io.osmia.itests.peers;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.client.connect.Connections;
import io.osmia.client.connect.ManagerAddress;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Makes the calls in {@code control-api.txt} to Osmia and to a real SwarmKit manager. They have to answer as the file
 * says, which has a reason for each difference.
 */
class ControlApiIT {

    private static final Path FILE = Path.of("src/test/resources/control-api.txt");

    /** The same file with the answers of the latest run. */
    private static final Path ANSWERED = Path.of("target/control-api.txt");

    @TempDir
    Path dockerDir;

    @TempDir(factory = OnDisk.class)
    Path osmiaDir;

    @Test
    void osmiaAnswersLikeSwarmKitUnlessThereIsAReason() throws Exception {
        String file = Files.readString(FILE);
        List<Question> questions = Question.all(file);
        List<Question> answered = new ArrayList<>();
        // A service that publishes a port makes network devices, which a server that is killed leaves behind.
        try (Namespace one = Namespace.open();
                Namespace other = Namespace.open();
                Dockerd dockerd = Dockerd.start(dockerDir, one.apart());
                Node node = new Node(osmiaDir.resolve("n")).by(other.apart()).start();
                Connections connections = new Connections()) {
            Peer swarmkit = new Peer(connections.connect(new ManagerAddress.Socket(dockerd.controlSocket(), true)));
            Peer osmia = new Peer(node.channel());
            int engine = swarmkit.engineVersion();
            for (Question question : questions) {
                answered.add(question.since() > engine
                        ? question.answeredBy(osmia.ask(question))
                        : question.answeredBy(swarmkit.ask(question), osmia.ask(question)));
            }
        }
        write(file, questions, answered);
        assertThat(questions).as("differences without a reason").allMatch(Question::isDefended);
        answered.removeAll(questions);
        assertThat(answered).as("other answers than in %s; %s has them all", FILE, ANSWERED).isEmpty();
    }

    private static void write(String file, List<Question> questions, List<Question> answered) throws IOException {
        List<String> paragraphs = new ArrayList<>();
        int next = 0;
        for (String paragraph : file.strip().split(Question.BETWEEN)) {
            boolean asked = next < questions.size() && paragraph.equals(questions.get(next).toString());
            paragraphs.add(asked ? answered.get(next++).toString() : paragraph);
        }
        Files.writeString(ANSWERED, String.join("\n\n", paragraphs) + '\n');
    }
}
