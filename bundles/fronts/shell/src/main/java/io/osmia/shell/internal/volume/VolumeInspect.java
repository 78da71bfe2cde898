package io.osmia.shell.internal.volume;

import io.osmia.client.text.Amount;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.NodeNames;
import io.osmia.shell.internal.command.OptionalQueries;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.Age;
import io.osmia.shell.internal.text.Summary;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.text.VisibleText;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeAccessMode;
import io.osmia.wire.swarmkit.VolumePublishStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "inspect", description = "Show details of volumes, and the nodes that have them.")
final class VolumeInspect extends SessionCommand {

    @Parameters(paramLabel = "VOLUME", arity = "1..*", description = "Names, IDs or ID prefixes.")
    private List<String> volumes = new ArrayList<>();

    @Mixin
    private final OutputOptions.WithShortFlag output = new OutputOptions.WithShortFlag();

    VolumeInspect(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        List<Volume> found = new ArrayList<>();
        for (String given : volumes) {
            found.add(session.client().volumes().get(given));
        }
        if (!output.printedNamed(session.out(), found)) {
            for (Volume volume : found) {
                if (volume != found.getFirst()) {
                    session.out().println();
                }
                summary(volume).print(session.out());
                printNodes(volume);
            }
        }
    }

    private Summary summary(Volume volume) {
        VolumeAccessMode access = volume.getSpec().getAccessMode();
        long bytes = volume.getVolumeInfo().getCapacityBytes();
        return new Summary()
                .line("ID", volume.getId())
                .line("Name", VolumeTexts.name(volume))
                .pairs("Labels", volume.getSpec().getAnnotations().getLabelsMap())
                .line("Created", Age.of(volume.getMeta().getCreatedAt(), session.now()))
                .optional("Group", volume.getSpec().getGroup())
                .line("Availability", VolumeTexts.availability(volume))
                .line("Status", VolumeTexts.status(volume))
                .optional("Problem", VisibleText.message(OptionalQueries.trouble(session, volume.getId())))
                .line("Scope", access.getScope() == VolumeAccessMode.Scope.SINGLE_NODE ? "single" : "multi")
                .line("Sharing", access.getSharing().name().replace("_", "").toLowerCase(Locale.ROOT))
                .optional("Size", bytes == 0 ? "" : Amount.size(bytes))
                .optional("File system", access.getMount().getFsType())
                .optional("Mount flags", String.join(",", access.getMount().getMountFlagsList()))
                .line("Driver", volume.getSpec().getDriver().getName())
                .pairs("Options", volume.getSpec().getDriver().getOptionsMap())
                .optional("Id of the driver", volume.getVolumeInfo().getVolumeId());
    }

    private void printNodes(Volume volume) {
        if (volume.getPublishStatusCount() == 0) {
            return;
        }
        NodeNames names = NodeNames.ask(session);
        TextTable table = new TextTable("Node", "State", "Message");
        for (VolumePublishStatus status : volume.getPublishStatusList()) {
            table.row(
                    names.get(status.getNodeId()),
                    status.getState().name().replace('_', ' ').toLowerCase(Locale.ROOT),
                    status.getMessage());
        }
        session.out().println();
        table.print(session.out());
    }
}
