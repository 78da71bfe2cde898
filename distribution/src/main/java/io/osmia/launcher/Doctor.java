package io.osmia.launcher;

import io.osmia.api.program.Program;
import io.osmia.embed.flags.CertificateFolder;
import io.osmia.network.Finding;
import io.osmia.network.diagnosis.Diagnosis;
import io.osmia.shell.offline.DoctorFinding;
import io.osmia.shell.offline.NodeDiagnosis;
import io.osmia.shell.offline.OfflineCommand;
import io.osmia.text.HostPort;
import io.osmia.text.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code osmia node doctor}: tells what this machine lacks or blocks for a node. It works whether or not the node runs. */
final class Doctor {

    /** Checks that may fail: the node works, at most without the tasks that need the feature. */
    private static final Set<String> OPTIONAL = Set.of("encryption", "names", "engine", "java", Protection.SUBJECT);

    private static final Pattern MANAGER = Pattern.compile("\"addr\"\\s*:\\s*\"([^\"]+)\"");
    private static final int LIMIT_MILLIS = 3_000;
    private static final int ENGINE_SECONDS = 10;
    private static final int INDENT = 12;

    private final Path home;
    private final Path stateDir;
    private final PrintStream out;
    private final List<Finding> findings = new ArrayList<>();
    private final Set<String> optional = new HashSet<>(OPTIONAL);

    /** @param home the installation folder */
    Doctor(Path home, Path stateDir, PrintStream out) {
        this.home = home;
        this.stateDir = stateDir;
        this.out = out;
    }

    /** Returns whether the machine has everything that is not optional. */
    boolean run(OfflineCommand.Doctor command) throws IOException, InterruptedException {
        Optional<X509Certificate> certificate = certificate();
        boolean worker = certificate.isPresent() ? CertificateFolder.of(stateDir).holdsWorker() : command.worker;
        List<Integer> ports = worker ? List.of() : ports();
        String tunnel = setting("io.osmia.network", "wireguard.port", "0");
        findings.addAll(
                Diagnosis.run(stateDir, ports, tunnel.matches("\\d{1,5}") ? Integer.parseInt(tunnel) : 0,
                        command.wireGuard));
        if (command.wireGuard || Diagnosis.encrypts(stateDir)) {
            optional.remove("encryption");
        }
        Optional<RunningNode> running = RunningNode.of(stateDir);
        if (running.isEmpty()) {
            ports.forEach(this::checkFree);
        }
        Set<InetAddress> managers = checkManagers();
        if (running.isPresent() && !worker) {
            checkLeader();
        }
        checkClock(certificate);
        checkEngine();
        checkJava();
        running.ifPresent(node -> findings.addAll(new Protection(Path.of("/"), node.process().pid()).findings()));
        if (command.format == OfflineCommand.Doctor.Format.json) {
            out.println(DoctorFinding
                    .json(findings.stream().map(one -> new DoctorFinding(one.subject(), one.text(), one.remedy(),
                            optional.contains(one.subject()), one.closedToNodes())).toList()));
        } else {
            print(running, ports, managers);
        }
        return findings.stream().allMatch(finding -> optional.contains(finding.subject()));
    }

    private void print(Optional<RunningNode> running, List<Integer> ports, Set<InetAddress> managers)
            throws IOException, InterruptedException {
        boolean networks = findings.stream().noneMatch(finding -> finding.subject().equals("networks"));
        for (String subject : Stream
                .concat(Diagnosis.SUBJECTS.stream(), Stream.of("managers", "clock", "engine", "java"))
                .toList()) {
            print(subject, networks || !Diagnosis.SUBJECTS.contains(subject) ? "ok" : "not checked");
        }
        print(Protection.SUBJECT, running.isPresent() ? "ok" : "not checked");
        List<String> links = running.isPresent() ? PeerLinks.of(running.get().process().pid(), ports, managers)
                : List.of("not checked");
        print("links", String.join("\n" + " ".repeat(INDENT), links));
    }

    private void print(String subject, String otherwise) {
        List<Finding> own = findings.stream().filter(finding -> finding.subject().equals(subject)).toList();
        String head = subject + " ".repeat(INDENT - subject.length());
        String margin = " ".repeat(INDENT);
        if (own.isEmpty()) {
            out.println(head + otherwise);
        }
        for (Finding finding : own) {
            String text = (optional.contains(subject) ? "optional: " : "PROBLEM: ") + finding.text();
            out.println(head + Terminal.fold(text, Terminal.USUAL_WIDTH - INDENT).replace("\n", "\n" + margin));
            out.println(margin + "-> " + finding.remedy());
        }
    }

    /** The value in the state directory's file, else in the installation's. */
    private String setting(String pid, String key, String otherwise) throws IOException {
        Pattern line = Pattern.compile("(?im)^\\W*?" + Pattern.quote(key) + "\\s*=[ \\t\"']*([^\\s\"']+)");
        for (Path folder : List.of(stateDir, home)) {
            Optional<String> value =
                    line.matcher(read(folder.resolve("conf").resolve(pid + ".cfg")).replaceAll("(?m)#.*", ""))
                            .results().map(found -> found.group(1)).findFirst();
            if (value.isPresent()) {
                return value.get();
            }
        }
        return otherwise;
    }

    private static String read(Path file) throws IOException {
        try (InputStream in = Files.exists(file) ? Files.newInputStream(file) : InputStream.nullInputStream()) {
            return new String(in.readNBytes(1 << 20), StandardCharsets.ISO_8859_1); // a damaged file can exceed the heap
        }
    }

    /** The ports of the API and of raft: those of the running node, else the configured ones. */
    private List<Integer> ports() throws IOException {
        List<Integer> bound =
                Pattern.compile("(?m)^(?:remote|raft)=.*:(\\d+)$").matcher(read(stateDir.resolve("addresses")))
                        .results().map(found -> Integer.valueOf(found.group(1))).toList();
        if (bound.size() > 1) {
            return bound;
        }
        String address = setting("io.osmia.node", "listen.remote", "");
        int api = !bound.isEmpty() ? bound.getFirst()
                : address.matches(".*:\\d{1,5}") ? Integer.parseInt(address.replaceFirst(".*:", "")) : 4242;
        return api == 0 || api >= HostPort.GREATEST_PORT ? List.of() : List.of(api, api + 1);
    }

    private void checkFree(int port) {
        try {
            new ServerSocket(port).close();
        } catch (IOException e) {
            findings.add(new Finding("ports", "TCP port " + port + " is not free: " + e.getMessage(),
                    "osmia node --listen-remote-api 0.0.0.0:PORT"));
        }
    }

    /** Returns the hosts of those that answer. */
    private Set<InetAddress> checkManagers() throws IOException {
        Set<InetAddress> hosts = new HashSet<>();
        for (String address : MANAGER.matcher(read(stateDir.resolve("state.json"))).results()
                .map(found -> found.group(1)).toList()) {
            try {
                HostPort manager = HostPort.parse(address);
                connect(manager.host(), manager.port());
                hosts.add(InetAddress.getByName(manager.host()));
            } catch (IOException | IllegalArgumentException e) {
                findings.add(
                        new Finding("managers", "the manager at " + address + " does not answer: " + e.getMessage(),
                                "start it, or run 'osmia node doctor' there"));
            }
        }
        return hosts;
    }

    /** Open ports do not prove that entries are committed, so this asks the running manager. */
    private void checkLeader() throws InterruptedException {
        String stall;
        try {
            stall = NodeDiagnosis.ask(stateDir, "stall");
        } catch (IOException starting) {
            return;
        }
        if (Boolean.parseBoolean(stall)) {
            findings.add(new Finding("managers", "the leader commits no changes",
                    "check the disks of the managers, and the links below"));
        }
    }

    private static void connect(String host, int port) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), LIMIT_MILLIS);
        }
    }

    private Optional<X509Certificate> certificate() throws IOException {
        Path file = CertificateFolder.of(stateDir).certificate();
        return Files.exists(file) ? Optional.of(CertificateFolder.of(stateDir).read()) : Optional.empty();
    }

    /** Compares this machine's clock with the validity of the certificate, which a manager's clock has set. */
    private void checkClock(Optional<X509Certificate> certificate) throws InterruptedException {
        String remedy = "timedatectl set-ntp true";
        Instant now = Instant.now();
        if (certificate.isPresent()) {
            Instant from = certificate.get().getNotBefore().toInstant();
            Instant until = certificate.get().getNotAfter().toInstant();
            if (now.isBefore(from) || now.isAfter(until)) {
                findings.add(
                        new Finding("clock",
                                "the time is " + now + " here, and the node's certificate is valid from " + from
                                        + " until " + until,
                                remedy));
            }
        }
        if (synchronised().equals("no")) {
            findings.add(new Finding("clock", "the clock is not synchronised with a time server", remedy));
        }
    }

    /** {@code yes} or {@code no}; something else on a machine without systemd. */
    private static String synchronised() throws InterruptedException {
        try {
            return Program.of("timedatectl", "show", "--value", "--property=NTPSynchronized")
                    .run(Duration.ofMillis(LIMIT_MILLIS)).output().strip();
        } catch (IOException e) {
            return "";
        }
    }

    private void checkEngine() throws IOException, InterruptedException {
        String docker = setting("io.osmia.executor.docker", "host", "unix:///var/run/docker.sock");
        String podman = "unix://" + podmanSocket();
        List<String> listening = Stream.of(docker, podman).filter(Doctor::listens).toList();
        for (String address : listening) {
            if (address.startsWith("unix://") && !answers(address.substring("unix://".length()))) {
                require(new Finding("engine", "the engine at " + address + " accepts connections, and does not answer",
                        "systemctl restart " + (address.equals(docker) ? "docker" : "podman")));
            }
        }
        if (listening.isEmpty()) {
            findings.add(new Finding("engine", "neither Docker (" + docker + ") nor Podman (" + podman
                    + ") accepts a connection, so the node runs no containers",
                    "apt install docker.io && systemctl enable --now docker"));
        }
    }

    /** The choice of Podman's executor, whose classes the launcher cannot load. */
    private String podmanSocket() throws IOException {
        String ofRoot = "/run/podman/podman.sock";
        String socket = setting("io.osmia.executor.podman", "socket", ofRoot);
        Path self = Path.of("/proc/self");
        Object user = Files.exists(self) ? Files.getAttribute(self, "unix:uid") : 0;
        if (user.equals(0) || !socket.equals(ofRoot) || Files.isWritable(Path.of(socket))) {
            return socket;
        }
        String folder = System.getenv().getOrDefault("XDG_RUNTIME_DIR", "");
        return (folder.isEmpty() ? "/run/user/" + user : folder) + "/podman/podman.sock";
    }

    private void require(Finding finding) {
        optional.remove(finding.subject());
        findings.add(finding);
    }

    /** The kernel also accepts the connections of a frozen engine. */
    private static boolean answers(String socket) throws InterruptedException {
        FutureTask<Boolean> ping = new FutureTask<>(() -> {
            try (SocketChannel engine = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
                engine.write(StandardCharsets.US_ASCII.encode("GET /_ping HTTP/1.0\r\n\r\n"));
                return engine.read(ByteBuffer.allocate(1)) > 0;
            }
        });
        Thread.startVirtualThread(ping);
        try {
            return ping.get(ENGINE_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            ping.cancel(true);
            return false;
        }
    }

    private void checkJava() throws IOException {
        if (RunningNode.of(stateDir).flatMap(node -> node.process().info().command()).orElse("")
                .endsWith(" (deleted)")) {
            findings.add(new Finding("java", "Java was updated, and the node still runs with the previous version",
                    "systemctl restart osmia"));
        }
    }

    private static boolean listens(String address) {
        try {
            if (address.startsWith("unix://")) {
                try (SocketChannel engine = SocketChannel.open(StandardProtocolFamily.UNIX)) {
                    engine.configureBlocking(false); // the queue of a frozen engine fills up
                    engine.connect(UnixDomainSocketAddress.of(address.substring("unix://".length())));
                }
            } else {
                connect(String.valueOf(URI.create(address).getHost()), URI.create(address).getPort());
            }
            return true;
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }
}
