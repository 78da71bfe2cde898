package io.osmia.plugins.internal.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import io.grpc.Channel;
import io.grpc.Status;
import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.CommandException;
import io.osmia.client.plugin.Invocation;
import io.osmia.roles.BuiltInCommands;
import io.osmia.transport.PacedSender;
import io.osmia.wire.ClientRole;
import io.osmia.wire.osmia.CommandOutput;
import io.osmia.wire.osmia.CommandWords;
import io.osmia.wire.osmia.RunCommandRequest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** A run of a command whose user is at the other end of a gRPC call. */
final class RemoteInvocation implements Invocation {

    private static final int MOST_BYTES = 16 << 20;

    private final RunCommandRequest request;
    private final Channel channel;
    private final String unit;
    private final BuiltInCommands builtIn;
    private final PacedSender<CommandOutput> output;
    private final AtomicLong printed = new AtomicLong();

    /**
     * @param channel has the identity of the user
     * @param unit the user's role and teams, as a certificate has them
     */
    RemoteInvocation(RunCommandRequest request, Channel channel, String unit, BuiltInCommands builtIn,
            PacedSender<CommandOutput> output) {
        this.request = request;
        this.channel = channel;
        this.unit = unit;
        this.builtIn = builtIn;
        this.output = output;
    }

    @Override
    public OsmiaClient client() {
        return OsmiaClient.over(channel);
    }

    @Override
    public boolean seesTeam(String team) {
        return !ClientRole.isLimited(unit) || ClientRole.teams(unit).contains(team);
    }

    @Override
    public boolean isDeployerOf(String team) {
        return ClientRole.ofCertificate(unit).orElse(null) == ClientRole.DEPLOYER && !team.isEmpty() && seesTeam(team);
    }

    @Override
    public List<String> values(String parameter) {
        return request.getValuesOrDefault(parameter, CommandWords.getDefaultInstance()).getWordsList();
    }

    @Override
    public void osmia(String input, String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        ClientRole role = ClientRole.ofCertificate(unit).orElse(ClientRole.OPERATOR);
        int code = builtIn.run(role, channel, new ByteArrayInputStream(input.getBytes(UTF_8)), out, err, words);
        out.toString(UTF_8).lines().forEach(this::println);
        String errors = err.toString(UTF_8).replaceAll("(?m)^osmia: (warning: )?", "").strip();
        if (code != 0) {
            throw new CommandException(errors, code);
        }
        errors.lines().forEach(this::warn);
    }

    @Override
    public void println(String line) {
        send(CommandOutput.newBuilder().setLine(line).build());
    }

    @Override
    public void warn(String line) {
        send(CommandOutput.newBuilder().setWarning(line).build());
    }

    @Override
    public void table(List<String> columns, List<List<String>> rows) {
        if (columns.isEmpty() || rows.stream().anyMatch(row -> row.size() != columns.size())) {
            throw new IllegalArgumentException("a row does not have a cell for each of the columns " + columns);
        }
        CommandOutput.Table.Builder table = CommandOutput.Table.newBuilder().addAllColumns(columns);
        rows.forEach(row -> table.addRowsBuilder().addAllWords(row));
        send(CommandOutput.newBuilder().setTable(table).build());
    }

    private void send(CommandOutput message) {
        if (printed.addAndGet(message.getSerializedSize()) > MOST_BYTES) {
            throw new IllegalStateException("it prints more than " + (MOST_BYTES >> 20) + " MiB");
        }
        try {
            output.send(message);
        } catch (IOException e) {
            throw Status.CANCELLED.withDescription("the user has disconnected").withCause(e).asRuntimeException();
        }
    }
}
