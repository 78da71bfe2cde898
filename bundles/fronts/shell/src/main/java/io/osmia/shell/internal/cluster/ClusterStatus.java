package io.osmia.shell.internal.cluster;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.shell.internal.command.ListCommand;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.NodeNames;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.GetManagerStatusRequest;
import io.osmia.wire.osmia.ManagerMember;
import io.osmia.wire.osmia.ManagerStatus;
import io.osmia.wire.swarmkit.Node;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Command;

@Command(name = "status", description = "Show each manager's role, and the version and digest of its state.", footer = {
    "",
    "Managers with the same version have the same digest, unless the state of one is corrupt."})
final class ClusterStatus extends ListCommand<ManagerStatus> {

    private static final int SHOWN_OF_DIGEST = 8;

    ClusterStatus(NodeConnection session) {
        super(session);
    }

    @Override
    protected List<ManagerStatus> ask() {
        List<ManagerStatus> all = new ArrayList<>();
        for (Node manager : ManagerNodes.ask(session)) {
            all.add(status(manager));
        }
        return all;
    }

    private ManagerStatus status(Node manager) {
        ManagerMember known = ManagerMember.newBuilder()
                .setRaftId(manager.getManagerStatus().getRaftId())
                .setNodeId(manager.getId())
                .setAddress(manager.getManagerStatus().getAddr())
                .setLeader(ManagerNodes.isLeader(manager))
                .setReachable(ManagerNodes.isReachable(manager))
                .build();
        try {
            ManagerStatus told = session.managerState()
                    .getManagerStatus(GetManagerStatusRequest.newBuilder()
                            .setNodeId(manager.getId())
                            .build())
                    .getStatus();
            return told.toBuilder().setMember(known.toBuilder().setRaftAddress(told.getMember().getRaftAddress()))
                    .build();
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                throw e;
            }
            return silent(known, "it does not answer: " + why(e.getStatus()));
        }
    }

    private static String why(Status status) {
        return status.getDescription() == null ? status.getCode().name() : status.getDescription();
    }

    private static ManagerStatus silent(ManagerMember known, String trouble) {
        return ManagerStatus.newBuilder().setMember(known).setTrouble(trouble).build();
    }

    @Override
    protected String id(ManagerStatus status) {
        return status.getMember().getNodeId();
    }

    @Override
    protected void print(List<ManagerStatus> all) {
        NodeNames names = NodeNames.ask(session);
        boolean troubled = all.stream().anyMatch(status -> !trouble(status).isEmpty());
        TextTable table = new TextTable(columns(
                troubled, "Trouble", "Manager", "Address", "Role", "Term", "Applied", "Version", "Digest", "Log Key"));
        for (ManagerStatus status : all) {
            ManagerMember member = status.getMember();
            table.row(columns(
                    troubled,
                    VisibleText.message(trouble(status)),
                    names.get(member.getNodeId()),
                    member.getAddress(),
                    role(member),
                    number(status.getTerm()),
                    number(status.getAppliedIndex()),
                    number(status.getStoreVersion()),
                    status.getDigest().substring(0, Math.min(SHOWN_OF_DIGEST, status.getDigest().length())),
                    number(Integer.toUnsignedLong(status.getLogKeyVersion()))));
        }
        table.print(session.out());
    }

    private static String trouble(ManagerStatus status) {
        return status.getTrouble().isEmpty() && status.getUnreachedCount() > 0
                ? "it cannot reach " + String.join(", ", status.getUnreachedList())
                : status.getTrouble();
    }

    /** The cells of a row, with the optional last column. */
    private static String[] columns(boolean withLast, String last, String... others) {
        String[] columns = Arrays.copyOf(others, others.length + (withLast ? 1 : 0));
        if (withLast) {
            columns[others.length] = last;
        }
        return columns;
    }

    private static String role(ManagerMember member) {
        if (member.getLeader()) {
            return "LEADER";
        }
        return member.getReachable() ? "FOLLOWER" : "UNREACHABLE";
    }

    /** Empty for 0, which stands for unknown. */
    private static String number(long value) {
        return value == 0 ? "" : Long.toUnsignedString(value);
    }
}
