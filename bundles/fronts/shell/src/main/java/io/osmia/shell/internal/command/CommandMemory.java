package io.osmia.shell.internal.command;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.Channel;
import io.osmia.transport.memory.CountedAnswers;
import io.osmia.transport.memory.MemoryBudget;
import io.osmia.transport.memory.MemoryLease;
import io.osmia.transport.memory.MemoryShare;
import io.osmia.wire.ClientRole;

/** The memory of one command that runs inside a manager. */
public final class CommandMemory implements AutoCloseable {

    /** Bytes of a row of a table. */
    private static final long ROW = 768;

    /** An object is copied several times while it is printed. Those of a list are printed one at a time. */
    private static final long COPIES = 8;
    private static final long LARGEST_TEXT = 32 << 20;

    private final MemoryLease lease;

    public CommandMemory(ClientRole role) {
        lease = MemoryBudget.PROCESS.lease(MemoryShare.of(role));
    }

    /** A channel whose calls fail if there is no room to print their answers. */
    public Channel counting(Channel manager) {
        return new CountedAnswers(lease, CommandMemory::cost).on(manager);
    }

    private static long cost(Message answer) {
        long rows = answer.getDescriptorForType().getFields().stream().filter(FieldDescriptor::isRepeated)
                .mapToLong(answer::getRepeatedFieldCount).sum();
        return Math.max(ROW * rows, Math.min(COPIES * answer.getSerializedSize(), LARGEST_TEXT));
    }

    @Override
    public void close() {
        lease.close();
    }
}
