package io.osmia.plugins.internal;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import io.osmia.pluginhost.PluginCode;
import io.osmia.plugins.internal.follower.ClusterJars;
import io.osmia.plugins.internal.framework.BundleInstaller;
import io.osmia.plugins.internal.framework.PluginNames;
import io.osmia.plugins.internal.framework.TrialReport;
import io.osmia.plugins.internal.install.ChangeRefused;
import io.osmia.plugins.internal.install.FolderChanges;
import io.osmia.plugins.internal.install.FolderChanges.Change;
import io.osmia.plugins.internal.install.PluginInstaller;
import io.osmia.plugins.internal.install.PluginStatus;
import io.osmia.plugins.internal.jar.IncomingJars;
import io.osmia.plugins.internal.jar.PluginJar;
import io.osmia.text.ErrorText;
import io.osmia.transport.JarSender;
import io.osmia.transport.memory.Unary;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.osmia.GetUploadRequest;
import io.osmia.wire.osmia.GetUploadResponse;
import io.osmia.wire.osmia.InstallPluginRequest;
import io.osmia.wire.osmia.JarUpload;
import io.osmia.wire.osmia.ListPluginsRequest;
import io.osmia.wire.osmia.ListPluginsResponse;
import io.osmia.wire.osmia.Plugin;
import io.osmia.wire.osmia.PluginChange;
import io.osmia.wire.osmia.PluginInstall;
import io.osmia.wire.osmia.PluginsGrpc;
import io.osmia.wire.osmia.ReadPluginRequest;
import io.osmia.wire.osmia.ReadPluginResponse;
import io.osmia.wire.osmia.RemovePluginRequest;
import io.osmia.wire.osmia.RollbackPluginRequest;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves {@code osmia.v1.Plugins} for this node. Changes are made on threads of their own, one at a time. */
public final class PluginService extends PluginsGrpc.PluginsImplBase {

    private static final Logger LOG = LoggerFactory.getLogger(PluginService.class);

    private final PluginInstaller plugins;
    private final FolderChanges changes;
    private final LongFunction<Optional<String>> trouble;
    private final UnaryOperator<Path> shown;
    private final ClusterJars jars;
    private final IncomingJars uploads;
    private final Supplier<List<Plugin>> differences;
    private final IntSupplier managers;

    /**
     * @param trouble why the active plugin of a bundle does not work
     * @param shown maps a jar's path to the path that users know
     * @param differences supplies the desired plugins that this node does not match
     * @param managers counts the managers of the cluster; 0 on a worker
     */
    public PluginService(
            PluginInstaller plugins,
            FolderChanges changes,
            LongFunction<Optional<String>> trouble,
            UnaryOperator<Path> shown,
            ClusterJars jars,
            Supplier<List<Plugin>> differences,
            IntSupplier managers) {
        this.managers = managers;
        this.plugins = plugins;
        this.changes = changes;
        this.trouble = trouble;
        this.shown = shown;
        this.jars = jars;
        this.uploads = new IncomingJars(changes::incoming);
        this.differences = differences;
    }

    @Override
    public void listPlugins(ListPluginsRequest request, StreamObserver<ListPluginsResponse> response) {
        ListPluginsResponse.Builder answer = ListPluginsResponse.newBuilder();
        plugins.table().forEach(status -> answer.addPlugins(plugin(status).setMessage(message(status))));
        answer.addAllPlugins(differences.get());
        Unary.answer(response, answer.build());
    }

    private Plugin.Builder plugin(PluginStatus status) {
        Plugin.Builder plugin = Plugin.newBuilder()
                .setName(status.name())
                .setKind(status.kind())
                .setVersion(status.version())
                .setState(status.state().name().toLowerCase(Locale.ROOT))
                .setFile(shown.apply(status.file()).toString());
        status.jar().ifPresent(jar -> plugin.setSymbolicName(jar.symbolicName())
                .setDigest(jar.digest())
                .setDescription(ErrorText.shortened(jar.declared().description()))
                .setSpi(jar.declared().spi().toString())
                .setExecutor(jar.declared().executor())
                .addAllHandleVersions(jar.declared().handleVersions().stream().sorted().toList())
                .setShipped(jar.shipped()));
        status.former()
                .ifPresent(jar -> plugin.setFormerVersion(jar.version().toString()).setFormerDigest(jar.digest()));
        hiddenBy(status).ifPresent(jar -> plugin.setHiddenVersion(jar.version().toString()));
        return plugin;
    }

    private static Optional<PluginJar> ownJar(PluginStatus status) {
        return status.jar().filter(jar -> status.state() == PluginStatus.State.ACTIVE && !jar.shipped());
    }

    private Optional<PluginJar> hiddenBy(PluginStatus status) {
        return ownJar(status).flatMap(own -> plugins.table().stream().flatMap(line -> line.jar().stream())
                .filter(jar -> jar.shipped() && jar.symbolicName().equals(own.symbolicName())).findFirst());
    }

    /** The active plugins that differ from the distribution, without messages. */
    ListPluginsResponse own() {
        ListPluginsResponse.Builder own = ListPluginsResponse.newBuilder();
        for (PluginStatus status : plugins.table()) {
            if (ownJar(status).filter(jar -> !jar.sameAs(hiddenBy(status).orElse(null))).isPresent()) {
                own.addPlugins(plugin(status).clearDescription());
            }
        }
        return own.build();
    }

    /** The message of a line; for an active plugin, the reason why it does not work, if any. */
    private String message(PluginStatus status) {
        return status.bundle() == BundleInstaller.NO_BUNDLE
                ? status.message()
                : trouble.apply(status.bundle()).or(() -> plugins.whyUnused(status.name())).orElse(status.message());
    }

    @Override
    public void getUpload(GetUploadRequest request, StreamObserver<GetUploadResponse> response) {
        Unary.answer(response, GetUploadResponse.newBuilder().setSize(uploads.size(request.getId())).build());
    }

    @Override
    public void readPlugin(ReadPluginRequest request, StreamObserver<ReadPluginResponse> response) {
        try {
            Optional<Path> jar = jar(request.getDigest());
            if (jar.isEmpty()) {
                response.onError(Status.NOT_FOUND.withDescription("this node has no such jar").asException());
                return;
            }
            try (SeekableByteChannel in = Files.newByteChannel(jar.get())) {
                long size = in.size();
                boolean within = Long.compareUnsigned(request.getOffset(), size) < 0;
                in.position(within ? request.getOffset() : size);
                byte[] piece = Channels.newInputStream(in).readNBytes(JarSender.CHUNK);
                Unary.answer(response,
                        ReadPluginResponse.newBuilder().setData(ByteString.copyFrom(piece)).setSize(size).build());
            }
        } catch (IOException e) {
            response.onError(Status.UNAVAILABLE.withDescription("the jar cannot be read: " + e).asException());
        }
    }

    private Optional<Path> jar(String digest) throws IOException {
        Optional<Path> listed = plugins.table().stream()
                .filter(line -> line.state() == PluginStatus.State.ACTIVE)
                .flatMap(line -> Stream.concat(line.jar().stream(), line.former().stream()))
                .filter(jar -> jar.digest().equals(digest))
                .map(PluginJar::file)
                .findFirst();
        return listed.isPresent() ? listed : jars.find(digest);
    }

    @Override
    public StreamObserver<InstallPluginRequest> installPlugin(StreamObserver<PluginChange> response) {
        return new Upload(response);
    }

    /** An upload of a jar, which is written to disk as it arrives. */
    private final class Upload implements StreamObserver<InstallPluginRequest> {

        private final StreamObserver<PluginChange> response;
        private PluginInstall install = PluginInstall.getDefaultInstance();
        private IncomingJars.Part jar = uploads.open(JarUpload.getDefaultInstance());
        private boolean refused;

        Upload(StreamObserver<PluginChange> response) {
            this.response = response;
        }

        @Override
        public void onNext(InstallPluginRequest part) {
            if (part.hasInstall()) {
                install = part.getInstall();
            }
            if (part.hasUpload()) {
                jar = uploads.open(part.getUpload());
            }
            if (refused) {
                return;
            }
            try {
                jar.append(part.getChunk());
            } catch (IOException | StatusException e) {
                refused = true;
                jar.discard();
                response.onError(statusOf(e).asException());
            }
        }

        @Override
        public void onError(Throwable gone) {
            LOG.debug("plugins: the sender of a jar went away", gone);
            jar.suspend();
        }

        @Override
        public void onCompleted() {
            if (!refused) {
                perform(response,
                        install.getUpdate() ? TrialReport.of(install.getDryRun(), !install.getForce())
                                : TrialReport.refusingStops(install.getDryRun(), !install.getForce()),
                        report -> changes.install(jar.complete(), install.getUpdate(), report));
            }
        }
    }

    @Override
    public void rollbackPlugin(RollbackPluginRequest request, StreamObserver<PluginChange> response) {
        perform(response, TrialReport.of(request.getDryRun(), false),
                report -> changes.rollback(request.getName(), report));
    }

    @Override
    public void removePlugin(RemovePluginRequest request, StreamObserver<PluginChange> response) {
        perform(response, TrialReport.of(request.getDryRun(), false),
                report -> changes.remove(request.getName(), report, request.getForce()));
    }

    @FunctionalInterface
    private interface Action {
        Change make(TrialReport report) throws ChangeRefused, IOException, StatusException;
    }

    private Status statusOf(Throwable failure) {
        if (failure instanceof ChangeRefused e) {
            Status status = e.isUnknown() ? RefusalCode.NO_PLUGIN.on(Status.NOT_FOUND) : Status.FAILED_PRECONDITION;
            return status.withDescription(e.getMessage());
        }
        if (failure instanceof StatusException e) {
            return e.getStatus();
        }
        if (failure instanceof IOException e) {
            return unwritable(e);
        }
        LOG.error("plugins: a change failed", failure);
        return Status.INTERNAL.withDescription("changing plugins failed: " + failure);
    }

    private void perform(StreamObserver<PluginChange> response, TrialReport report, Action action) {
        boolean dryRun = report.isDryRun();
        Thread.ofPlatform().daemon().name("plugin-change").start(() -> {
            PluginCode.failureOf(() -> {
                Change made = action.make(report);
                Unary.answer(response, PluginChange.newBuilder()
                        .setName(made.name())
                        .setKind(made.kind())
                        .setFormerVersion(made.formerVersion())
                        .setVersion(made.version())
                        .setWorkloads(made.workloads())
                        .setDryRun(dryRun)
                        .setManagers(managers.getAsInt())
                        .setWarning(dryRun ? "" : plugins.whyUnused(made.name()).orElse(""))
                        .addAllImpacts(report.impacts())
                        .addAllClashes(plugins.clashes().stream()
                                .filter(clash -> !dryRun && clash.jar().name().equals(made.name()))
                                .map(PluginNames.Clash::text).toList())
                        .build());
            }).ifPresent(e -> response.onError(statusOf(e).asException()));
        });
    }

    private static Status unwritable(IOException e) {
        return Status.UNAVAILABLE
                .withDescription("the plugins folder cannot be written: " + e.getMessage())
                .withCause(e);
    }
}
