package io.osmia.itests.updates;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Wanted;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.apache.sshd.common.keyprovider.FileKeyPairProvider;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.command.AbstractCommandSupport;
import org.apache.sshd.server.config.keys.AuthorizedKeysAuthenticator;

/** Repositories on a loopback address: {@code git http-backend} behind HTTPS with a token, and {@code git upload-pack} behind SSH. */
public final class GitServer implements AutoCloseable {

    public static final String TOKEN = "token-4f9c2e71";

    /** Without a permit, the server answers polls but no fetch. */
    final Semaphore fetches = new Semaphore(1);
    volatile boolean down;
    volatile String user = "git";

    private final Path dir;
    private final HttpsServer https;
    private final List<AutoCloseable> open = new ArrayList<>();
    private final AtomicInteger polls = new AtomicInteger();

    public GitServer(Path dir) throws Exception {
        this(dir, 0);
    }

    private GitServer(Path dir, int port) throws Exception {
        Wanted.command("git", "git");
        Wanted.command("openssl", "openssl");
        this.dir = Files.createDirectories(dir);
        sh("""
                [ -e ca.pem ] && exit
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout tls.key -out ca.pem \\
                    -subj /CN=git -addext subjectAltName=IP:127.0.0.1
                openssl pkcs12 -export -in ca.pem -inkey tls.key -out tls.p12 -passout pass:test
                echo %s >token""".formatted(TOKEN));
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(file("tls.p12").toFile(), "test".toCharArray()), "test".toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        https = HttpsServer.create(new InetSocketAddress("127.0.0.1", port), 0, "/", this::answer);
        https.setHttpsConfigurator(new HttpsConfigurator(tls));
        https.setExecutor(Thread.ofVirtual()::start);
        https.start();
        open.add(() -> https.stop(0));
    }

    /** Serves the same repositories at the same address on a test machine. */
    public void serve(List<String> machine) throws IOException {
        List<String> command = new ArrayList<>(machine);
        command.addAll(List.of(System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1", "-cp",
                System.getProperty("java.class.path"), GitServer.class.getName(), dir.toString(),
                Integer.toString(https.getAddress().getPort())));
        Process process = new ProcessBuilder(command).redirectError(file("server.log").toFile()).start();
        open.add(process.getOutputStream());
        assertThat(process.inputReader().readLine()).isEqualTo("ready");
    }

    public static void main(String[] arguments) throws Exception {
        try (GitServer _ = new GitServer(Path.of(arguments[0]), Integer.parseInt(arguments[1]))) {
            System.out.println("ready");
            System.in.readAllBytes();
        }
    }

    public Path file(String name) {
        return dir.resolve(name);
    }

    /** The words of {@code git add} after the stack. The secret {@code token} has to have the file of that name. */
    public String source(String repository) {
        return "https://127.0.0.1:" + https.getAddress().getPort() + "/" + repository + " --secret token --ca "
                + file("ca.pem");
    }

    public int polls() {
        return polls.get();
    }

    public String commit(String repository, String path, String content) throws IOException, InterruptedException {
        return commit(repository, "mkdir -p $(dirname %s); cat >%1$s <<'END'\n%s\nEND".formatted(path, content));
    }

    /** Runs the script in a clone, commits all files, and pushes with force. Returns the short id. */
    public String commit(String repository, String script) throws IOException, InterruptedException {
        return sh("""
                [ -d %1$s ] || { git init -q --bare -b main %1$s; git init -q -b main %1$s.clone; }
                cd %1$s.clone
                %2$s
                git add -A
                git -c user.name=test -c user.email=test@localhost commit -q --allow-empty -m change
                git push -q --force ../%1$s main
                git rev-parse --short=12 HEAD""".formatted(repository, script));
    }

    String sh(String script) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-ec", script).directory(dir.toFile()).redirectErrorStream(true);
        builder.environment().keySet().retainAll(Set.of("PATH"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String login = "Basic " + Base64.getEncoder().encodeToString((user + ":" + TOKEN).getBytes(UTF_8));
            if (exchange.getRequestURI().getPath().startsWith("/moved/")) {
                exchange.getResponseHeaders().set("Location", "/moved.git/info/refs");
                exchange.sendResponseHeaders(301, -1);
            } else if (!login.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
                exchange.sendResponseHeaders(401, -1);
            } else if (down) { // git prints the text of an error, which may quote the request
                exchange.getResponseHeaders().set("Content-Type", "text/plain");
                exchange.sendResponseHeaders(503, 0);
                exchange.getResponseBody().write(("no service for " + TOKEN).getBytes(UTF_8));
            } else {
                runBackend(exchange, exchange.getRequestBody().readAllBytes());
            }
        }
    }

    private void runBackend(HttpExchange exchange, byte[] request) throws IOException {
        if (request.length == 0) {
            polls.incrementAndGet();
        } else if (new String(request, UTF_8).contains("command=fetch")) {
            fetches.acquireUninterruptibly();
            fetches.release();
        }
        ProcessBuilder builder = new ProcessBuilder("git", "http-backend");
        builder.environment().putAll(Map.of("GIT_PROJECT_ROOT", dir.toString(), "GIT_HTTP_EXPORT_ALL", "1",
                "GIT_PROTOCOL", "version=2", "CONTENT_TYPE", "application/x-git-upload-pack-request",
                "REQUEST_METHOD", exchange.getRequestMethod(), "PATH_INFO", exchange.getRequestURI().getPath(),
                "QUERY_STRING", String.valueOf(exchange.getRequestURI().getQuery())));
        Process backend = builder.start();
        try (OutputStream in = backend.getOutputStream()) {
            in.write(request);
        }
        String[] answer =
                new String(backend.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1).split("\r\n\r\n", 2);
        answer[0].lines().map(line -> line.split(": ", 2))
                .forEach(header -> exchange.getResponseHeaders().set(header[0], header[1]));
        exchange.sendResponseHeaders(answer[0].contains("Status: 404") ? 404 : 200, 0);
        exchange.getResponseBody().write(answer[1].getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Returns the URL. The file {@code user} has the only accepted key, and {@code host.pub} that of the server. */
    String serveBySsh(String repository) throws IOException, InterruptedException {
        Wanted.command("ssh", "openssh-client");
        sh("for key in user host; do ssh-keygen -q -t ecdsa -N '' -f $key; done");
        SshServer ssh = SshServer.setUpDefaultServer();
        open.add(ssh);
        ssh.setHost("127.0.0.1");
        ssh.setKeyPairProvider(new FileKeyPairProvider(file("host")));
        ssh.setPublickeyAuthenticator(new AuthorizedKeysAuthenticator(file("user.pub")));
        ssh.setCommandFactory((_, line) -> new AbstractCommandSupport(line, null) {
            @Override
            public void run() {
                try {
                    Process git = new ProcessBuilder("git", "upload-pack", file(repository).toString()).start();
                    Thread.ofVirtual().start(new FutureTask<>(() -> copy(getInputStream(), git.getOutputStream())));
                    copy(git.getInputStream(), getOutputStream());
                    onExit(git.waitFor());
                } catch (IOException | InterruptedException e) {
                    onExit(1);
                }
            }
        });
        ssh.start();
        return "ssh://git@127.0.0.1:" + ssh.getPort() + "/" + repository;
    }

    private static Void copy(InputStream from, OutputStream to) throws IOException {
        byte[] buffer = new byte[8192];
        for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
            to.write(buffer, 0, count);
            to.flush();
        }
        return null;
    }

    @Override
    public void close() {
        Closing.all(open);
    }
}
