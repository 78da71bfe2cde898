package io.osmia.itests.volumes;

import static io.osmia.itests.network.HostCluster.await;
import io.osmia.itests.harness.Prepared;
import io.osmia.itests.network.Hosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** SeaweedFS on the client's machine, with which it ends. The key "owner" may do everything, the key "blind" all but reading. */
record PrivateS3(Hosts hosts, Process server) {

    private static final String KEYS = """
            {"identities": [
              {"name": "owner", "credentials": [{"accessKey": "owner", "secretKey": "secret"}], "actions": ["Admin", "Read", "Write", "List"]},
              {"name": "blind", "credentials": [{"accessKey": "blind", "secretKey": "secret"}], "actions": ["Write", "List"]}]}
            """;

    static PrivateS3 start(Hosts hosts, Path dir) throws IOException {
        Path weed = Prepared.conda().resolve("bin/weed");
        Files.writeString(Files.createDirectories(dir).resolve("keys.json"), KEYS);
        String address = hosts.address(hosts.client());
        List<String> command = new ArrayList<>(hosts.node(hosts.client()));
        // Its parts meet at sockets with fixed names in /tmp, where they would find the parts of another test's server.
        command.addAll(List.of("unshare", "--mount", "--wd", dir.toString(), "sh", "-ec",
                "mount -t tmpfs none /tmp; exec \"$0\" \"$@\""));
        command.addAll(List.of(weed.toString(), "-logtostderr", "server", "-ip=" + address, "-dir=.",
                "-master.peers=none", "-master.telemetry=false", "-master.volumeSizeLimitMB=64", "-volume.max=50",
                "-s3", "-s3.config=keys.json"));
        Process server = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(dir.resolve("log").toFile()).start();
        await("the S3 server", () -> hosts.get("http://" + address + ":8333/").contains("AccessDenied"));
        return new PrivateS3(hosts, server);
    }

    /** restic's variables, without the password. */
    String variables(String key) {
        return "RESTIC_REPOSITORY=s3:http://" + hosts.address(hosts.client()) + ":8333/backups\nAWS_ACCESS_KEY_ID="
                + key
                + "\nAWS_SECRET_ACCESS_KEY=secret\nNO_PROXY=*\n";
    }

    void signal(String name) throws IOException, InterruptedException {
        hosts.sh(hosts.client(), "kill -" + name + " " + server.pid());
    }
}
