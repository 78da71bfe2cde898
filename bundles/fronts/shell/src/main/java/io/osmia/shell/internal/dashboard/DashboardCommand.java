package io.osmia.shell.internal.dashboard;

import io.osmia.api.program.Program;
import io.osmia.client.connect.ManagerAddress;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.LoopbackPort;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.ShutdownHook;
import io.osmia.shell.internal.ssh.Ssh;
import io.osmia.shell.internal.ssh.SshConnector;
import io.osmia.shell.internal.ssh.SshTarget;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.text.HostPort;
import io.osmia.wire.osmia.CreateDashboardLinkRequest;
import io.osmia.wire.osmia.CreateDashboardLinkResponse;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "dashboard", header = "Open the cluster in a browser.", description = {
    "Prints a link that is valid once, for a minute. It opens a session with your name and role."
})
public final class DashboardCommand extends SessionCommand {

    @Option(names = "--no-open", description = "Only print the link.")
    private boolean printOnly;

    public DashboardCommand(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() throws IOException {
        CreateDashboardLinkResponse link =
                session.dashboards().createLink(CreateDashboardLinkRequest.getDefaultInstance());
        if (!link.getUrl().matches("https?://[!-~]+")) {
            throw Failure.refused("cannot open the dashboard: the manager did not return a valid URL");
        }
        Optional<SshTarget> machine = SshConnector.machineOf(session);
        if (link.getLoopback() && machine.isPresent()) {
            forward(URI.create(link.getUrl()), machine.get());
            return;
        }
        session.out().println(link.getUrl());
        if (link.getLoopback() && session.address() instanceof ManagerAddress.Remote) {
            int port = URI.create(link.getUrl()).getPort();
            session.err().println("This address is on the manager's machine. Forward it with 'ssh -L " + port
                    + ":127.0.0.1:" + port + " MANAGER', or start the manager with --listen-dashboard.");
        } else if (!printOnly && AtTerminal.is(session.out())) {
            open(link.getUrl());
        }
    }

    private void forward(URI link, SshTarget machine) throws IOException {
        try (LoopbackPort port = new LoopbackPort(0);
                Ssh ssh = Ssh.shared(machine, session.surroundings().environment());
                ShutdownHook _ = ShutdownHook.run(ssh::close)) {
            String url = link.toString().replace(link.getAuthority(), port.address().toString());
            session.out().println(url);
            session.err().println("The dashboard is forwarded from " + machine + " until you press Ctrl-C.");
            if (!printOnly && AtTerminal.is(session.out())) {
                open(url);
            }
            port.serve(session, browser -> ssh.forward(browser, HostPort.parse(link.getAuthority())));
        }
    }

    /** Without a desktop, xdg-open would start a text browser, which cannot show the pages. */
    private void open(String url) {
        Map<String, String> environment = session.surroundings().environment();
        if (!environment.containsKey("DISPLAY") && !environment.containsKey("WAYLAND_DISPLAY")) {
            return;
        }
        try {
            Program.of("xdg-open", url).outputTo(Redirect.DISCARD).errorsTo(Redirect.DISCARD).start();
        } catch (IOException e) {
            session.err().println("xdg-open cannot be started; open the link in a browser.");
        }
    }
}
