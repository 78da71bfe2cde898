package io.osmia.localvolumes.internal;

import com.google.protobuf.ByteString;
import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.control.Refusal;
import io.osmia.control.RefusedException;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.transport.PacedSender;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.BackupFileBytes;
import io.osmia.wire.osmia.BackupFileList;
import io.osmia.wire.osmia.BackupFilesGrpc;
import io.osmia.wire.osmia.BackupFilesRequest;
import io.osmia.wire.osmia.VolumeBackup;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** {@code osmia.v1.BackupFiles}, on the leader. */
@Component(service = BindableService.class)
public final class BackupFileService extends BackupFilesGrpc.BackupFilesImplBase {

    private static final int FILES_PER_MESSAGE = 500;
    private static final int BYTES_PER_MESSAGE = 256 << 10;

    private final VolumeNodes orders;
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("backup-files").factory());

    private interface Answer<T> {
        void send(SavedFiles files, PacedSender<T> to) throws IOException;
    }

    @Activate
    public BackupFileService(@Reference VolumeNodes orders) {
        this.orders = orders;
    }

    @Override
    public void listBackupFiles(BackupFilesRequest request, StreamObserver<BackupFileList> call) {
        serve(request, call, (files, to) -> {
            BackupFileList.Builder list = BackupFileList.newBuilder();
            files.list(request.getPath(), file -> {
                if (list.addFiles(file).getFilesCount() == FILES_PER_MESSAGE) {
                    to.send(list.build());
                    list.clear();
                }
                return true;
            });
            to.send(list.build());
        });
    }

    @Override
    public void readBackupFile(BackupFilesRequest request, StreamObserver<BackupFileBytes> call) {
        serve(request, call, (files, to) -> {
            boolean isFolder = files.isFolder(request.getPath());
            to.send(BackupFileBytes.newBuilder().setTar(isFolder).build());
            OutputStream out = new BufferedOutputStream(new OutputStream() {
                @Override
                public void write(int value) throws IOException {
                    write(new byte[] {(byte) value}, 0, 1);
                }

                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    to.send(BackupFileBytes.newBuilder().setData(ByteString.copyFrom(bytes, offset, length)).build());
                }
            }, BYTES_PER_MESSAGE);
            if (isFolder) {
                files.writeFolder(request.getPath(), out);
            } else {
                files.writeFile(request.getPath(), out);
            }
            out.flush();
        });
    }

    /** Answers on another thread, since gRPC reports the caller's readiness only between the handlers of a call. */
    private <T> void serve(BackupFilesRequest request, StreamObserver<T> call, Answer<T> answer) {
        PacedSender<T> to = new PacedSender<>((ServerCallStreamObserver<T>) call);
        View ofCaller = orders.access().view();
        boolean limited = orders.access().scope().limited();
        Future<?> work = threads.submit(() -> {
            try {
                answer.send(find(request, ofCaller, limited), to);
                to.complete();
            } catch (RefusedException e) {
                call.onError(e.refusal().status().asRuntimeException());
            } catch (IOException | RuntimeException e) {
                call.onError(Status.ABORTED.withDescription("reading the backup has failed: " + e.getMessage())
                        .asRuntimeException());
            }
        });
        ((ServerCallStreamObserver<T>) call).setOnCancelHandler(() -> {
            to.gone();
            work.cancel(true);
        });
    }

    /** A name can pass from one team's service to another's, so a deployer gets no backup from before its service was created. */
    private SavedFiles find(BackupFilesRequest request, View ofCaller, boolean limited) {
        View view = orders.access().store().view();
        Optional<VolumeSlot> slot = VolumeSlot.named(ofCaller, request.getSlot());
        Instant created = slot.map(one -> ofCaller.get(Table.SERVICES, one.serviceId()))
                .map(service -> Times.of(service.getMeta().getCreatedAt())).orElse(Instant.MAX);
        if (limited && slot.isEmpty()) {
            throw Refusal.notFound("slot", request.getSlot()).exception();
        }
        BackupSubject subject = BackupSubject.of(view, request.getSlot());
        BackupRepository repository = orders.repository();
        BackupHistory history = repository.history();
        if (limited) {
            history = new BackupHistory(history.origin(), history.all().stream()
                    .filter(one -> !one.getForeign() && subject.isIn(one) && Times.of(one.getTime()).isAfter(created))
                    .toList());
        }
        VolumeBackup backup = history.toRestore(subject, request.getBackupId());
        Map<String, String> mounted = slot.map(one -> one.mountPaths(view)).orElse(Map.of());
        SortedMap<String, String> shown = new TreeMap<>();
        backup.getSnapshotsMap().keySet().stream().filter(volume -> !limited || mounted.containsKey(volume))
                .forEach(volume -> shown.put(volume, mounted.getOrDefault(volume, volume)));
        if (shown.isEmpty()) {
            throw Refusal.precondition(request.getSlot() + " no longer mounts a volume of that backup; ask an operator")
                    .exception();
        }
        return new SavedFiles(repository, backup, shown);
    }

    @Deactivate
    void stop() {
        threads.shutdownNow();
    }
}
