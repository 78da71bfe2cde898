package io.osmia.engineproxy.internal.volumes;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import io.osmia.api.program.Program;
import io.osmia.wire.osmia.VolumeBytes;
import io.osmia.wire.osmia.VolumeOrder;
import io.osmia.wire.osmia.VolumeOrdersGrpc;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** The two ends of one pass of a copy. rsync speaks on its standard streams, and a call to the leader carries them. */
record Rsync(VolumeFiles volume, Channel manager, VolumeOrder order) {

    /** The source of a pass between two nodes. */
    static final String SENDER = "source::volume/";

    private static final int PIECE = 64 << 10;

    /** With chroot, a link that the running task swaps in cannot lead out of the volume. */
    private static final String SERVER = """
            log file = /dev/null
            reverse lookup = no
            [volume]
            path = %s
            use chroot = yes
            read only = yes
            numeric ids = yes
            uid = 0
            gid = 0
            """;

    /** The remote shell of this client is the standard input and output of the script. rsync waits for its end, so it has to end with the input. */
    private static final String CLIENT =
            "exec rsync --blocking-io -e \"sh -c 'exec 5<&0; cat <&5 >&4 & exec cat <&3' sh\" \"$@\" 3<&0 4>&1 >&2";

    private static final List<String> OPTIONS = List.of("--archive", "--acls", "--xattrs", "--sparse", "--numeric-ids",
            "--delete", "--inplace", "--modify-window=-1");

    /** Also files that shrank or vanished while they were read. */
    private static final Set<Integer> LIVE_SUCCESSES = Set.of(0, 23, 24);

    /** Covers coarse times of files, and writes that were under way. */
    private static final Duration MARGIN = Duration.ofSeconds(2);

    /** A modification time that makes the next pass compare a file's content. Real files have 0 and 1, as in a Nix store. */
    private static final String UNTRUSTED = "@54321.123";

    static void requireProgram() throws IOException, InterruptedException {
        VolumeTools.run("rsync", "--version");
    }

    /**
     * Returns the time from which on a file may change without a new modification time. After the flush, a write to a mapped
     * page sets that time again.
     */
    Instant flush() throws IOException, InterruptedException {
        Instant since = Instant.now().minus(MARGIN);
        volume.flush();
        return since;
    }

    void send() throws IOException, InterruptedException, StatusException {
        Path config = Files.createTempFile("osmia-rsync", ".conf");
        boolean single = Files.isRegularFile(volume.files());
        try {
            if (single) { // the receiver must not reach the file's neighbours
                volume.requireReplaceable(true);
                volume.createStaging();
                Files.createLink(volume.incoming(), volume.files());
            }
            Files.writeString(config, SERVER.formatted(single ? volume.staging() : volume.files()));
            // The receiver gets the errors of the server, and judges the pass.
            connect(List.of("rsync", "--server", "--daemon", "--config=" + config, "."), _ -> true);
        } finally {
            Files.deleteIfExists(config);
            if (single) {
                Files.deleteIfExists(volume.incoming());
                Files.deleteIfExists(volume.staging());
            }
        }
    }

    /** A pass while the task runs. Files that have changed since the given time are compared again by the next pass. */
    void receiveLive(String source, String since) throws IOException, InterruptedException, StatusException {
        // Writing in place to a hard link would change its other names too, so only the last pass makes links.
        receive(source, "--no-hard-links", LIVE_SUCCESSES);
        VolumeTools.run("find", volume.incoming().toString(), "-type", "f", "-newermt", "@" + since, "-exec", "touch",
                "-d", UNTRUSTED, "{}", "+");
    }

    /**
     * Lets live passes follow a pass that has broken off. Size and time prove nothing then: a file may have changed while it was read,
     * or lost its content in a power cut. Of the hard links that a last pass has made, at most one name stays.
     */
    void distrustIncoming() throws IOException, InterruptedException {
        String incoming = volume.incoming().toString();
        VolumeTools.run("find", incoming, "!", "-type", "d", "-links", "+1", "-delete");
        VolumeTools.run("find", incoming, "-type", "f", "-exec", "touch", "-d", UNTRUSTED, "{}", "+");
    }

    void receiveLast(String source) throws IOException, InterruptedException, StatusException {
        receive(source, "--hard-links", Set.of(0));
    }

    /** Adds what a {@link FileMirror} leaves out to the incoming files. They are only read, so they need not reach the disk. */
    void completeCopy() throws IOException, InterruptedException {
        String end = Files.isDirectory(volume.files()) ? "/" : "";
        VolumeTools.run(
                Stream.of(List.of("rsync"), OPTIONS, List.of("--hard-links", "--exclude=" + VolumeFiles.STAGINGS,
                        volume.files() + end, volume.incoming() + end)).flatMap(List::stream).toList(),
                code -> code == 0);
    }

    /** @param source {@link #SENDER}, or a folder of this machine with a final slash */
    private void receive(String source, String links, Set<Integer> successes)
            throws IOException, InterruptedException, StatusException {
        List<String> arguments = Stream.concat(OPTIONS.stream(),
                Stream.of(links, source, (order.getFile() ? volume.staging() : volume.incoming()) + "/")).toList();
        if (source.equals(SENDER)) {
            connect(Stream.concat(Stream.of("sh", "-c", CLIENT, "sh"), arguments.stream()).toList(),
                    successes::contains);
        } else {
            VolumeTools.run(Stream.concat(Stream.of("rsync"), arguments.stream()).toList(), successes::contains);
        }
        volume.flush();
    }

    private void connect(List<String> command, IntPredicate success)
            throws IOException, InterruptedException, StatusException {
        Process process = VolumeTools.start(command);
        try {
            BlockingClientCall<VolumeBytes, VolumeBytes> call =
                    ClientCalls.blockingBidiStreamingCall(manager, VolumeOrdersGrpc.getPipeMethod(),
                            CallOptions.DEFAULT);
            try {
                call.write(VolumeBytes.newBuilder().setOrderId(order.getId()).build());
                Thread.ofPlatform().daemon().name("volume-output").start(() -> upload(process, call));
                Thread input = Thread.ofPlatform().daemon().name("volume-input").start(() -> download(call, process));
                VolumeTools.require(VolumeTools.program(command).awaitErrors(process, Program.NO_TIME_LIMIT), success);
                input.join(); // until the leader has the last bytes, which cancelling would discard
            } finally {
                call.cancel("the pass has ended", null);
            }
        } finally {
            Program.kill(process);
        }
    }

    private static void upload(Process from, BlockingClientCall<VolumeBytes, VolumeBytes> to) {
        byte[] piece = new byte[PIECE];
        try (InputStream in = from.getInputStream()) {
            for (int count = in.read(piece); count >= 0; count = in.read(piece)) {
                to.write(VolumeBytes.newBuilder().setData(ByteString.copyFrom(piece, 0, count)).build());
            }
            to.halfClose();
        } catch (IOException | StatusException | InterruptedException | IllegalStateException e) {
            to.cancel("the copy was interrupted", e);
        }
    }

    private static void download(BlockingClientCall<VolumeBytes, VolumeBytes> from, Process to) {
        try (OutputStream out = to.getOutputStream()) {
            for (VolumeBytes next = from.read(); next != null; next = from.read()) {
                next.getData().writeTo(out);
                out.flush();
            }
        } catch (IOException | StatusException | InterruptedException e) {
            // The program sees the end of its input, and fails if that is too early.
        }
    }
}
