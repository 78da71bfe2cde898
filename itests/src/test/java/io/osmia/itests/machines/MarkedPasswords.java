package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Passwords in a secret, an {@code .env}, a registry login and a request, each with a mark that nothing else has. */
final class MarkedPasswords {

    private static final String MARK = "marked-password";

    private static final String STACK = """
            services:
              web:
                image: marked.example.org/nginx
                environment: {PASSWORD: "${PASSWORD}"}
                healthcheck: {test: [CMD, test, "${PASSWORD}"], interval: 2s}
                secrets: [marked]
                deploy: {mode: global, labels: {osmia.auto-update: "off"}}
            secrets:
              marked: {external: true}
            """;

    /** The files of secrets are in memory. */
    private static final String SEARCH = """
            grep -rlsa -D skip --exclude-dir=marked %1$s /etc /root /home /tmp /var/tmp /var/log /var/lib/osmia /srv/backups || true
            journalctl --all | grep -a %1$s || true
            """.formatted("-e " + MARK + inBase64());

    private final GuideCluster cluster;
    private final Machine author;

    /** @param author has the folder with the stack's files */
    MarkedPasswords(GuideCluster cluster, Machine author) throws IOException, InterruptedException {
        this.cluster = cluster;
        this.author = author;
        cluster.afterEvent(() -> author
                .sh("osmia stack rm marked; osmia secret rm marked; osmia registry logout marked.example.org"));
        cluster.onAll("docker tag nginx:alpine marked.example.org/nginx");
        author.sh("""
                mkdir -p marked; cd marked
                cat >stack.yml <<'END'
                %2$sEND
                echo PASSWORD=%1$s-of-env >.env
                echo %1$s-of-secret | osmia secret create marked -
                echo %1$s-of-login | osmia registry login marked.example.org --username ci --password-stdin --no-verify
                osmia stack deploy -c stack.yml --wait marked
                """.formatted(MARK, STACK));
    }

    void assertNoneLeaks() throws IOException, InterruptedException {
        assertThat(packets()).as("packets between the nodes").isEqualTo(MARK + "-in-clear");
        assertThat(author.sh("cd marked; echo PASSWORD=" + MARK + "-next >next.env;"
                + " osmia stack deploy -c stack.yml --env-file next.env --plan marked 2>&1 || [ $? = 6 ]"))
                .as("a plan").contains("PASSWORD").doesNotContain(MARK);
        assertThat(viewersAnswers()).as("the answers to a viewer").contains("PASSWORD").doesNotContain(MARK);
        cluster.laptop.sh("osmia cluster backup now; osmia cluster backup copy.age");
        assertThat(cluster.laptop.sh(SEARCH)).as("files and logs of the laptop").isEmpty();
        assertThat(cluster.onAll(SEARCH)).as("files and logs of the machines").isEmpty();
    }

    /** The marks on the private network. One of them is sent in clear, which shows that the capture works. */
    private String packets() throws IOException, InterruptedException {
        Site site = cluster.site;
        site.start("capture.log", "exec tcpdump -Z root -U -i private -w private.pcap");
        Site.await("the capture",
                () -> assertThat(site.lines("capture.log")).anyMatch(line -> line.contains("listening")));
        author.sh("osmia service update --force --wait marked_web");
        for (Machine machine : cluster.machines) {
            machine.sh(
                    "curl -fsS -H 'Connection: close' --http1.1 -b session=%s-of-request --connect-to ::127.0.0.1: 'https://shop.example.org/[1-10]'"
                            .formatted(MARK));
        }
        author.sh("curl -s -b control=%s-in-clear %s".formatted(MARK, cluster.beside(author).getFirst().address));
        String marks = "grep -ao '" + MARK + "-[a-z]*-[a-z]\\{3,5\\}' private.pcap | sort -u";
        Site.await("the last packet", () -> assertThat(site.sh(marks)).contains("in-clear"));
        return site.sh("pkill -f 'i privat[e] -w'; " + marks);
    }

    private String viewersAnswers() throws IOException, InterruptedException {
        return author.sh("""
                cd marked; rm -rf viewer
                osmia cluster certificate viewer ./viewer --role viewer
                view() { osmia --host %s:4242 --certificates viewer "$@" 2>&1; }
                view service inspect marked_web
                view service inspect --format json marked_web
                view service ls --format json
                view task ls --format json
                view secret inspect --format json marked
                view stack history --format json marked
                view status
                for command in 'stack export marked' 'registry ls' 'resource ls --format json' 'config ls --format json'; do
                    view $command || true
                done
                """.formatted(author.address));
    }

    /** A login is sent in Base64, where the mark has one of three forms. */
    private static String inBase64() {
        return IntStream.range(0, 3)
                .mapToObj(skipped -> " -e " + Base64.getEncoder()
                        .encodeToString(MARK.substring(skipped, skipped + 12).getBytes(StandardCharsets.US_ASCII)))
                .collect(Collectors.joining());
    }
}
