package io.osmia.orchestrator;

import static io.osmia.store.RecordKind.FORMER_SPECS;
import static io.osmia.store.RecordKind.REVISIONS;
import com.google.protobuf.CodedOutputStream;
import io.osmia.model.TaskCredentials;
import io.osmia.settings.StoppedSpecs;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.NonNullable;
import io.osmia.wire.osmia.ServiceRevision;
import io.osmia.wire.osmia.ServiceRevisions;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.TaskSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/**
 * The last specs of each service (rule 1.4.22). A spec is copied once, when the next one replaces it, so a write grows
 * by one spec at most. The copy has no credentials, because viewers may read resources.
 */
public final class SpecHistory {

    /** The author of a rollback by the failure action of an update. */
    public static final String AUTOMATIC_ROLLBACK = "automatic rollback";

    private static final int LENGTH = 10;

    /** A larger spec is not copied, so that its update still fits into a transaction. */
    private static final int MOST_BYTES = 128 * 1024;

    private SpecHistory() {}

    /** Records the first spec of a service. */
    public static void begin(Tx tx, Service created, String author) {
        put(tx, created.getId(), List.of(revision(tx, 1, created.getSpec(), author)));
    }

    /** Records that the spec replaces that of the service, unless they differ only by 'stack stop', or in replicas, credentials or empty parts. */
    public static void add(Tx tx, Service former, ServiceSpec spec, String author) {
        if (comparable(former.getSpec()).equals(comparable(spec))) {
            return;
        }
        List<ServiceRevision> revisions = index(tx, former);
        // A checksum without the empty parts may fit only the former spelling of the spec.
        if (filled(former.getSpec()).equals(filled(spec)) && hasChecksum(spec, revisions.getLast().getChecksum())) {
            return;
        }
        long last = revisions.getLast().getNumber();
        if (former.getSpec().getSerializedSize() <= MOST_BYTES) {
            FORMER_SPECS.putIfRoom(tx, key(former.getId(), last),
                    withoutCredentials(StoppedSpecs.started(former.getSpec())));
        }
        revisions.add(revision(tx, last + 1, spec, author));
        while (revisions.size() > LENGTH) {
            FORMER_SPECS.remove(tx, key(former.getId(), revisions.removeFirst().getNumber()));
        }
        put(tx, former.getId(), revisions);
    }

    /** The revisions with their specs, the oldest first. */
    public static List<ServiceRevision> of(View view, Service service) {
        List<ServiceRevision> index = index(view, service);
        long current = index.getLast().getNumber();
        return index.stream().skip(Math.max(0, index.size() - LENGTH)).map(revision -> {
            ServiceSpec spec = revision.getNumber() == current
                    ? withoutCredentials(service.getSpec())
                    : FORMER_SPECS.get(view, key(service.getId(), revision.getNumber()));
            return spec.hasTask() ? revision.toBuilder().setSpec(spec).build() : revision;
        }).toList();
    }

    /** The last revision that has changed the spec of the tasks to this one; empty if it is not kept. */
    public static Optional<ServiceRevision> introducing(View view, Service service, TaskSpec spec) {
        TaskSpec wanted = NonNullable.fill(TaskCredentials.removed(spec));
        Predicate<ServiceRevision> hasIt = revision -> NonNullable.fill(revision.getSpec().getTask()).equals(wanted);
        return of(view, service).reversed().stream().dropWhile(hasIt.negate()).takeWhile(hasIt)
                .reduce((_, older) -> older);
    }

    /** Whether the last change of the service was the automatic rollback of the spec with this checksum. */
    public static boolean hasRolledBack(View view, Service service, int checksum) {
        List<ServiceRevision> index = index(view, service);
        return index.size() > 1 && index.getLast().getAuthor().equals(AUTOMATIC_ROLLBACK)
                && index.get(index.size() - 2).getChecksum() == checksum;
    }

    /** The kept spec with this checksum. */
    static Optional<ServiceSpec> find(View view, Service service, int checksum) {
        return hasChecksum(service.getSpec(), checksum) ? Optional.of(withoutCredentials(service.getSpec()))
                : index(view, service).stream()
                        .map(revision -> FORMER_SPECS.get(view, key(service.getId(), revision.getNumber())))
                        .filter(spec -> spec.hasTask() && hasChecksum(spec, checksum)).findFirst();
    }

    public static void remove(Tx tx, String serviceId) {
        REVISIONS.get(tx, serviceId).getRevisionsList()
                .forEach(revision -> FORMER_SPECS.remove(tx, key(serviceId, revision.getNumber())));
        REVISIONS.remove(tx, serviceId);
    }

    /** The stored revisions, and one more if the current spec was written without a record. */
    private static List<ServiceRevision> index(View view, Service service) {
        List<ServiceRevision> index = new ArrayList<>(REVISIONS.get(view, service.getId()).getRevisionsList());
        if (index.isEmpty() || !hasChecksum(service.getSpec(), index.getLast().getChecksum())) {
            long number = index.isEmpty() ? 1 : index.getLast().getNumber() + 1;
            index.add(ServiceRevision.newBuilder().setNumber(number).setChecksum(checksum(service.getSpec())).build());
        }
        return index;
    }

    private static ServiceRevision revision(Tx tx, long number, ServiceSpec spec, String author) {
        return ServiceRevision.newBuilder()
                .setNumber(number)
                .setTime(tx.now())
                .setAuthor(author)
                .setChecksum(checksum(spec))
                .build();
    }

    private static void put(Tx tx, String serviceId, List<ServiceRevision> revisions) {
        REVISIONS.putIfRoom(tx, serviceId, ServiceRevisions.newBuilder().addAllRevisions(revisions).build());
    }

    private static String key(String serviceId, long number) {
        return serviceId + "." + number;
    }

    private static ServiceSpec withoutCredentials(ServiceSpec spec) {
        return spec.toBuilder().setTask(TaskCredentials.removed(spec.getTask())).build();
    }

    private static ServiceSpec comparable(ServiceSpec spec) {
        ServiceSpec.Builder rest = withoutCredentials(StoppedSpecs.started(spec)).toBuilder().clearReplicated();
        if (spec.getTask().hasContainer()) {
            rest.getTaskBuilder().getContainerBuilder().clearPullOptions();
        }
        return rest.build();
    }

    /** Answers have empty parts that the stored spec may lack (rule 1.1.8), and clients send them back. */
    private static ServiceSpec filled(ServiceSpec spec) {
        return NonNullable.fill(comparable(spec));
    }

    /** Identifies a spec apart from 'stack stop', replicas, credentials and empty parts. */
    public static int checksum(ServiceSpec spec) {
        return crc(filled(spec));
    }

    /** A stored checksum may leave out the empty parts. No migration converts it, since clients see it as the name of a revision. */
    static boolean hasChecksum(ServiceSpec spec, int checksum) {
        return checksum(spec) == checksum || crc(comparable(spec)) == checksum;
    }

    /** The same on all managers: the entries of maps are written in sorted order. */
    private static int crc(ServiceSpec comparable) {
        byte[] bytes = new byte[comparable.getSerializedSize()];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        out.useDeterministicSerialization();
        try {
            comparable.writeTo(out);
        } catch (IOException arrayTooSmall) {
            throw new UncheckedIOException(arrayTooSmall);
        }
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return (int) checksum.getValue();
    }
}
