package io.osmia.shell.internal.ssh;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import io.grpc.stub.MetadataUtils;
import io.osmia.client.connect.Connector;
import io.osmia.client.connect.ManagerAddress;
import io.osmia.shell.internal.command.ContextFiles;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NamedContext;
import io.osmia.text.FileErrors;
import io.osmia.transport.SshLogin;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** A local socket that leads to the control socket of a manager. When gRPC reconnects, another manager may answer. Thread-safe. */
final class SshTunnel implements AutoCloseable {

    private record Link(SshTarget machine, SshLogin login, RemoteProcess process) {}

    private final ManagerAddress.Remote address;
    private final List<SshTarget> machines;
    private final Map<String, String> environment;
    private final PrivateSocket socket;
    private final Thread relay = Thread.ofPlatform().daemon().name("osmia-ssh").unstarted(this::relay);
    private final ServerSocketChannel server;
    private volatile Link link;
    private @Nullable Channel channel; // guarded by this

    /** Logs in at once: a person may take longer over ssh's questions than gRPC waits for a connection. */
    SshTunnel(ManagerAddress.Remote address, Map<String, String> environment) {
        List<String> urls = NamedContext.hostsOf(address);
        if (!urls.stream().allMatch(NamedContext::isSsh)) {
            throw Failure.usage("write ssh:// before each of the hosts " + String.join(",", urls));
        }
        this.machines = urls.stream().map(SshTarget::parse).toList();
        this.environment = environment;
        this.address = address;
        this.link = dial(machines, address, environment);
        this.socket = PrivateSocket.create();
        try {
            server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                    .bind(UnixDomainSocketAddress.of(socket.path()));
        } catch (IOException e) {
            throw Failure.refused(FileErrors.text(socket.path(), e));
        }
    }

    private static Link dial(List<SshTarget> machines, ManagerAddress.Remote address, Map<String, String> environment) {
        StringJoiner reasons = new StringJoiner("; ");
        for (SshTarget machine : machines) {
            RemoteProcess process = new Ssh(machine, environment).start("dial", List.of(machine.socket()));
            try {
                SshLogin login = new SshLogin(process.awaitLine("osmia-user"), process.awaitLine("osmia-client"));
                String clusterId = process.awaitLine(DialStdio.CONNECTED);
                NamedContext.nameIn(address)
                        .ifPresent(name -> admit(new ContextFiles(environment), name, machine, clusterId));
                return new Link(machine, login, process);
            } catch (Failure e) {
                process.close();
                reasons.add(e.getMessage());
            }
        }
        throw Failure.unreachable(reasons.toString());
    }

    private static void admit(ContextFiles contexts, String name, SshTarget machine, String clusterId) {
        NamedContext context = contexts.get(name);
        context.requireCluster(machine, clusterId);
        NamedContext answered = context.answeredBy(machine.url(), clusterId);
        try {
            if (!answered.equals(context)) {
                contexts.put(answered);
            }
        } catch (Failure readOnly) {
            // A CI job may have its contexts on a read-only mount.
        }
    }

    synchronized Channel open(Connector direct) {
        if (relay.getState() == Thread.State.NEW) {
            relay.start();
        }
        if (channel == null) {
            channel = ClientInterceptors.intercept(direct.connect(new ManagerAddress.Socket(socket.path(), false)),
                    new NamingLogin());
        }
        return channel;
    }

    SshTarget machine() {
        return link.machine();
    }

    private void relay() {
        for (boolean isFirst = true; server.isOpen(); isFirst = false) {
            try (SocketChannel client = server.accept()) {
                if (!isFirst) {
                    link = dial(machines.stream().sorted(Comparator.comparing(link.machine()::equals)).toList(),
                            address, environment);
                }
                link.process().finish(Channels.newInputStream(client), Channels.newOutputStream(client));
            } catch (IOException | Failure lost) {
                link.process().close(); // the command's calls fail with UNAVAILABLE
            }
        }
    }

    private final class NamingLogin implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            return MetadataUtils.newAttachHeadersInterceptor(link.login().headers()).interceptCall(method, options,
                    next);
        }
    }

    @Override
    public void close() {
        try (socket; server) {
            link.process().close();
        } catch (IOException e) {
            // The descriptor is released all the same.
        }
    }
}
