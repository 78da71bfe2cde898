package io.osmia.store.internal;

import com.google.protobuf.Message;
import io.osmia.store.RecordKind;
import io.osmia.store.StoreException;
import io.osmia.store.StoreException.Reason;
import io.osmia.store.StoreLimits;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.Extension;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Volume;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses changes that would exceed the limits. If a limit is exceeded already, e.g. because the limit was higher
 * before, changes that do not increase the amount are still accepted. So are rollbacks and drains.
 */
public record Admission(StoreLimits limits) {

    /** Memory in bytes that a task needs on a manager, apart from the parts that it shares with its service. */
    private static final long TASK = 1024;

    private static final long MEBIBYTE = 1L << 20;
    private static final long SMALL_CHANGE = 1024;

    private static final String LARGER_HEAP = ", or set a larger OSMIA_HEAP for all managers";

    /** Totals over all tables. */
    private record Sum(long tasks, long memory, long repeated) {

        static Sum of(TableState<?>[] tables) {
            Load load = Load.NONE;
            for (TableState<?> table : tables) {
                load = load.plus(table.load());
            }
            return of(load, tables[Table.NODES.number() - 1].objects().size());
        }

        StoreLimits.Used used() {
            return new StoreLimits.Used(Math.max(memory, repeated), tasks);
        }

        static Sum of(Load load, long nodes) {
            long tasks = load.replicas() + load.globals() * nodes;
            return new Sum(tasks, load.bytes() + tasks * TASK, load.replicaBytes() + load.globalBytes() * nodes);
        }
    }

    static StoreLimits.Used used(TableState<?>[] tables) {
        return Sum.of(tables).used();
    }

    public static StoreLimits.Used used(Stream<? extends Message> objects, int nodes) {
        return Sum.of(objects.map(Load::of).reduce(Load.NONE, Load::plus), nodes).used();
    }

    /**
     * @param tables all tables before the change
     * @param next the changed table
     * @throws StoreException FULL
     */
    <T extends Message> void check(TableState<?>[] tables, TableState<T> next, T object, @Nullable T former) {
        Table<T> table = next.schema().table();
        checkSpec(table, object, former);
        boolean joins = table == Table.NODES && former == null;
        int place = table.number() - 1;
        if (joins || (!next.load().equals(tables[place].load()) && !alwaysFits(object, former))) {
            TableState<?>[] after = tables.clone();
            after[place] = next;
            checkSum(limitsFor(object, former), Sum.of(tables), Sum.of(after), "with " + name(table, object));
        }
    }

    /** A drain, the removal of a volume and their status add a few bytes. The previous spec of a service is stored already. */
    private static boolean alwaysFits(Message object, @Nullable Message former) {
        return former != null && switch (object) {
            case Node _,Volume _,Network _ -> Load.of(object).bytes() - Load.of(former).bytes() <= SMALL_CHANGE;
            default -> isRollback(object, former) && Load.of(object).replicas() <= Load.of(former).replicas();
        };
    }

    private static boolean isRollback(Message object, @Nullable Message former) {
        return object instanceof Service after && former instanceof Service before && before.hasPreviousSpec()
                && after.getSpec().equals(before.getPreviousSpec());
    }

    /** Copies of former specs leave the last eighth to users. The cluster's other records, and rollbacks, have an eighth in reserve. */
    private StoreLimits limitsFor(Message object, @Nullable Message former) {
        String kind = object instanceof Resource resource ? resource.getKind()
                : object instanceof Extension extension ? extension.getAnnotations().getName() : "";
        double factor = kind.equals(RecordKind.FORMER_SPECS.kind()) ? 0.875
                : kind.startsWith("osmia.") || isRollback(object, former) ? 1.125 : 1;
        return new StoreLimits((long) Math.ceil(limits.bytes() * factor), (long) Math.ceil(limits.tasks() * factor));
    }

    private static <T extends Message> void checkSpec(Table<T> table, T object, @Nullable T former) {
        int bytes = specBytes(object);
        if (exceeds(bytes, former == null ? 0 : specBytes(former), StoreLimits.SPEC_BYTES)) {
            throw refusal("the spec of " + name(table, object) + " takes " + bytes + " bytes, the limit is "
                    + StoreLimits.SPEC_BYTES + "; shorten its labels, environment or arguments");
        }
    }

    private static void checkSum(StoreLimits limits, Sum before, Sum after, String with) {
        String bytes = limits.bytes() / MEBIBYTE + " MiB";
        if (exceeds(after.tasks, before.tasks, limits.tasks())) {
            throw refusal(with + " there would be " + after.tasks + " tasks in total, the limit is " + limits.tasks()
                    + "; ask for fewer replicas, remove a service" + LARGER_HEAP);
        }
        if (exceeds(after.repeated, before.repeated, limits.bytes())) {
            throw refusal(with + " all tasks together would repeat " + mebibytes(after.repeated)
                    + " of their services' labels, environment and so on, the limit is " + bytes
                    + "; shorten them, ask for fewer replicas" + LARGER_HEAP);
        }
        if (exceeds(after.memory, before.memory, limits.bytes())) {
            throw refusal(with + " the cluster's state would take " + mebibytes(after.memory)
                    + " of memory, the limit is " + bytes + "; remove services, configs or secrets" + LARGER_HEAP);
        }
    }

    private static boolean exceeds(long sum, long former, long limit) {
        return sum > limit && sum > former;
    }

    private static StoreException refusal(String why) {
        return new StoreException(Reason.FULL, Reason.FULL.text() + ": " + why);
    }

    /** Rounded up, so that the amount never looks equal to the limit that it exceeds. */
    private static String mebibytes(long bytes) {
        return Math.ceilDiv(bytes, MEBIBYTE) + " MiB";
    }

    /**
     * Size of the user-defined part of the object. The data of secrets and configs is not counted, because it has
     * limits of its own.
     */
    private static int specBytes(Message object) {
        return switch (object) {
            case Service o -> o.getSpec().getSerializedSize();
            case Node o -> o.getSpec().getSerializedSize();
            case Network o -> o.getSpec().getSerializedSize();
            case Cluster o -> o.getSpec().getSerializedSize();
            case Volume o -> o.getSpec().getSerializedSize();
            case Secret o -> o.getSpec().getAnnotations().getSerializedSize();
            case Config o -> o.getSpec().getAnnotations().getSerializedSize();
            case Extension o -> o.getAnnotations().getSerializedSize() + o.getDescription().length();
            case Resource o -> o.getAnnotations().getSerializedSize() + o.getPayload().getSerializedSize();
            default -> 0;
        };
    }

    private static String name(Table<?> table, Message object) {
        String name =
                switch (object) {
                    case Service o -> o.getSpec().getAnnotations().getName();
                    case Secret o -> o.getSpec().getAnnotations().getName();
                    case Config o -> o.getSpec().getAnnotations().getName();
                    case Network o -> o.getSpec().getAnnotations().getName();
                    case Extension o -> o.getAnnotations().getName();
                    case Resource o -> o.getAnnotations().getName();
                    case Node o ->
                        o.getDescription().getHostname().isEmpty() ? o.getId() : o.getDescription().getHostname();
                    default -> "";
                };
        return name.isEmpty() ? "this " + table.kind() : table.kind() + " " + name;
    }
}
