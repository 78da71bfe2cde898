package io.osmia.console.internal.ssh;

import static io.osmia.settings.node.NodeSetting.LISTEN_SSH;
import static io.osmia.settings.node.NodeSetting.SSH_AUTHORIZED_KEYS;
import io.osmia.console.internal.gogo.ShellService;
import io.osmia.roles.AuditTrail;
import io.osmia.roles.StartFailure;
import io.osmia.settings.node.NodeSettings;
import io.osmia.text.HostPort;
import io.osmia.transport.Endpoints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * Runs the SSH server while this node is a manager, if {@code --listen-ssh} is set. If the server cannot start, the
 * node stops.
 */
@Component(service = {}, immediate = true)
public final class SshComponent {

    private @Nullable AutoCloseable listener;
    private @Nullable ServiceRegistration<StartFailure> failure;

    /** @param endpoints makes the component start on managers only */
    @Activate
    public SshComponent(
            BundleContext bundles,
            @Reference NodeSettings settings,
            @Reference Endpoints endpoints,
            @Reference ShellService service) {
        if (settings.get(LISTEN_SSH).isEmpty()) {
            return;
        }
        try {
            listener = open(settings, service, endpoints.audit());
        } catch (IOException e) {
            failure = bundles.registerService(
                    StartFailure.class, () -> "ssh: " + e.getMessage(), null);
        }
    }

    private static AutoCloseable open(NodeSettings settings, ShellService service, AuditTrail audit)
            throws IOException {
        Path folder = settings.stateDir().resolve("ssh");
        Files.createDirectories(
                folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        SshListener opened = new SshListener(
                address(settings.get(LISTEN_SSH)), folder.resolve("host_key"), settings.path(SSH_AUTHORIZED_KEYS),
                service.consoles(), audit);
        opened.open();
        return opened;
    }

    /** An address without a host means loopback. */
    private static HostPort address(String given) {
        HostPort address = HostPort.parse(given);
        return address.host().isEmpty() ? address.withHost("127.0.0.1") : address;
    }

    @Deactivate
    void close() throws Exception {
        if (listener != null) {
            listener.close();
        }
        if (failure != null) {
            failure.unregister();
        }
    }
}
