package io.osmia.shell.internal.volume;

import io.osmia.client.text.Amount;
import io.osmia.settings.ImageVolume;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.NodeNames;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.Age;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.osmia.ListSlotVolumesResponse;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.OwnedVolume;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.swarmkit.Service;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "local", description = "List the replicas with local volumes, and the nodes that have their data.")
final class VolumeLocal extends SessionCommand {

    @Mixin
    private final OutputOptions output = new OutputOptions();

    VolumeLocal(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        ListSlotVolumesResponse answer = new VolumeOperations(session).ask("");
        List<SlotVolumes> slots = answer.getSlotsList();
        if (output.printedJson(session.out(), slots)) {
            return;
        }
        Map<String, String> services = session.client().services().list().stream()
                .collect(Collectors.toMap(Service::getId, service -> service.getSpec().getAnnotations().getName()));
        Function<SlotVolumes, String> service = slot -> services.getOrDefault(slot.getServiceId(), slot.getServiceId());
        NodeNames nodes = NodeNames.ask(session);
        TextTable table = new TextTable("Slot", "Volumes", "Node", "Former copy", "Backup", "State");
        slots.stream().sorted(Comparator.comparing(service).thenComparingLong(SlotVolumes::getSlot))
                .forEach(slot -> table.row(service.apply(slot) + "." + slot.getSlot(),
                        String.join(",", slot.getVolumesList()),
                        nodes.get(slot.getNodeId()), formerCopies(slot, nodes),
                        backup(slot),
                        isLost(slot, answer) ? "lost" : state(slot, nodes)));
        for (LocalData copy : answer.getDataList()) {
            if (slots.stream().noneMatch(slot -> shows(slot, copy))) {
                table.row("-", copy.getName(), nodes.get(copy.getNodeId()), "", "", state(copy));
            }
        }
        for (OwnedVolume volume : answer.getVolumesList()) {
            boolean recorded = answer.getDataList().stream()
                    .anyMatch(copy -> copy.getName().equals(volume.getName())
                            && copy.getNodeId().equals(volume.getNodeId()));
            if (!recorded && ImageVolume.parse(volume.getName()).orElse(null) instanceof ImageVolume ofImage) {
                table.row(volume.getService().isEmpty() && !volume.getLeftBehind() ? "-" : ofImage.slotName(),
                        volume.getName(),
                        nodes.get(volume.getNodeId()), "", "",
                        volume.getLeftBehind() ? "left behind" : "kept, from a VOLUME of the image");
            }
        }
        table.print(session.out());
    }

    private static boolean shows(SlotVolumes slot, LocalData copy) {
        List<String> nodes = copy.getFormer() ? slot.getFormerNodeIdsList() : List.of(slot.getNodeId());
        return slot.getVolumesList().contains(copy.getName()) && nodes.contains(copy.getNodeId());
    }

    private static boolean isLost(SlotVolumes slot, ListSlotVolumesResponse answer) {
        return answer.getDataList().stream()
                .anyMatch(copy -> copy.getState() == LocalData.State.LOST && shows(slot, copy));
    }

    private static String state(SlotVolumes slot, NodeNames nodes) {
        if (!slot.getLeftOnNodeId().isEmpty()) {
            return "without its data, which is on " + nodes.get(slot.getLeftOnNodeId());
        }
        boolean idle = slot.getOperation().getStep() == VolumeOperation.Step.ENDED;
        if (idle && slot.getStopped()) {
            return slot.getAwaitsDump() ? "stopped, for its dump to be loaded" : "stopped";
        }
        return idle && !slot.getWaiting().isEmpty() ? "backup, waiting: " + slot.getWaiting()
                : VolumeOperations.progress(slot);
    }

    private static String state(LocalData copy) {
        List<String> users = copy.getUsersCount() > 0 ? copy.getUsersList() : copy.getMissedByList();
        return switch (copy.getState()) {
            case UNRESOLVED -> "unresolved";
            case LOST -> "lost";
            default -> copy.getFormer() ? "stale" : "kept";
        } + (users.isEmpty() ? "" : ", data of " + String.join(",", users));
    }

    private static String formerCopies(SlotVolumes slot, NodeNames nodes) {
        return Stream.of(List.of(slot.getSourceNodeId()), slot.getFormerNodeIdsList(), slot.getReplacedOnNodeIdsList())
                .flatMap(List::stream)
                .filter(id -> !id.isEmpty()).distinct().map(nodes::get).collect(Collectors.joining(","));
    }

    private String backup(SlotVolumes slot) {
        return !slot.hasBackedUp() ? ""
                : Age.of(slot.getBackedUp(), session.now())
                        + (slot.getBackupBytes() == 0 ? "" : ", " + Amount.size(slot.getBackupBytes()))
                        + (slot.getBackupDoubt().isEmpty() ? "" : ", suspect");
    }
}
