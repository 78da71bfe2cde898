import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.output.OutputFrame;
import org.testcontainers.containers.startupcheck.OneShotStartupCheckStrategy;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.ImageFromDockerfile;
import org.testcontainers.images.builder.Transferable;

/** Uses Testcontainers as a test does, and prints what it sees. Arguments: an image of busybox, and the name of a node. */
void main(String[] args) throws Exception {
    String image = args[0];
    String node = args[1];
    try (Network network = Network.newNetwork();
            GenericContainer<?> web = on(node, image);
            GenericContainer<?> client = on(node, image)) {
        web.withNetwork(network).withNetworkAliases("shop").withExposedPorts(80)
                .withCopyToContainer(Transferable.of("page"), "/www/index.html")
                .withCommand("httpd", "-f", "-h", "/www")
                .waitingFor(Wait.forHttp("/")).start();
        IO.println("mapped port: " + read(web));

        client.withNetwork(network).withCommand("sh", "-c", "echo warning >&2; echo ready; exec sleep 100000")
                .waitingFor(Wait.forLogMessage("ready\n", 1)).start();
        var result = client.execInContainer("sh", "-c", "printf 'GET / HTTP/1.0\\n\\n' | nc shop 80 | tail -1; exit 3");
        IO.println("alias: " + result.getStdout() + ", exit code " + result.getExitCode());

        client.copyFileToContainer(Transferable.of("there and back"), "/tmp/note");
        IO.println("copy: " + client.copyFileFromContainer("/tmp/note", in -> new String(in.readAllBytes())));
        IO.println("log: " + client.getLogs(OutputFrame.OutputType.STDERR).strip());
    }

    try (GenericContainer<?> plain = on(node, image)) {
        plain.withExposedPorts(80).withCommand("sh", "-c", "printf plain > /tmp/index.html; exec httpd -f -h /tmp")
                .waitingFor(Wait.forListeningPort()).start();
        IO.println("without a network: " + read(plain));
    }

    // This container is left to the library, which removes it by its labels when the JVM ends.
    String built = new ImageFromDockerfile()
            .withDockerfileFromBuilder(file -> file.from(image).cmd("echo", "built")).get();
    GenericContainer<?> once = on(node, built).withStartupCheckStrategy(new OneShotStartupCheckStrategy());
    once.start();
    IO.println("one shot: " + once.getLogs().strip());
}

GenericContainer<?> on(String node, String image) {
    return new GenericContainer<>(image).withEnv("constraint:node", "=" + node);
}

String read(GenericContainer<?> server) throws IOException {
    try (InputStream in = URI.create("http://" + server.getHost() + ":" + server.getMappedPort(80)).toURL().openStream()) {
        return new String(in.readAllBytes());
    }
}
