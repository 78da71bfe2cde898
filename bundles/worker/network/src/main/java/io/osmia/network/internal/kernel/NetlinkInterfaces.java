package io.osmia.network.internal.kernel;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Changes interfaces by system calls. With programs, the same work takes a tenth of the CPU time of a container's start. */
public final class NetlinkInterfaces implements Interfaces {

    private static final long MS_BIND = 0x1000;

    @Override
    public void attach(String namespace, long pid) throws IOException {
        Path name = Files.createFile(Path.of(KernelNames.path(namespace)));
        try (Arena arena = Arena.ofConfined()) {
            Libc.MOUNT.call(arena.allocateFrom("/proc/" + pid + "/ns/net"), arena.allocateFrom(name.toString()),
                    MemorySegment.NULL, MS_BIND, MemorySegment.NULL);
        } catch (IOException e) {
            Files.delete(name);
            throw new IOException("cannot attach the network namespace of process " + pid + ": " + e.getMessage(), e);
        }
    }

    @Override
    public boolean canEnter(String namespace) throws InterruptedException {
        try {
            return Namespaces.open(namespace, () -> true);
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public boolean isUp(String namespace, String name) throws IOException, InterruptedException {
        try (RouteSocket socket = new RouteSocket(namespace)) {
            return socket.isUp(name);
        }
    }

    @Override
    public void add(SwitchPort port) throws IOException, InterruptedException {
        int peerNamespace = Namespaces.openFile(KernelNames.path(port.namespace()));
        try (RouteSocket inSwitch = new RouteSocket(KernelNames.network(port.vni()));
                RouteSocket atPeer = new RouteSocket(port.namespace())) {
            inSwitch.deleteIfPresent(port.name());
            inSwitch.addVeth(port, "br0", peerNamespace);
            inSwitch.makeStatic(port);
            atPeer.addAddress(port.peer(), port.address(), port.bits());
            atPeer.setUp(port.peer());
        } finally {
            Libc.CLOSE.call(peerNamespace);
        }
    }

    @Override
    public void route(String namespace, Optional<String> gateway) throws IOException, InterruptedException {
        try (RouteSocket socket = new RouteSocket(namespace)) {
            socket.setUp("lo");
            if (gateway.isPresent()) {
                socket.setDefaultRoute(gateway.get());
            }
        }
    }
}
