package io.osmia.network.internal.kernel;

import java.util.List;
import java.util.Optional;

/** Adds a line for each change to the commands that a test records. */
public record RecordedInterfaces(List<String> commands) implements Interfaces {

    @Override
    public void attach(String namespace, long pid) {
        commands.add("attach " + namespace + " " + pid);
    }

    @Override
    public boolean canEnter(String namespace) {
        return true;
    }

    @Override
    public boolean isUp(String namespace, String name) {
        return false;
    }

    @Override
    public void add(SwitchPort port) {
        commands.add("port %s to %s %s %s/%d".formatted(port.name(), port.namespace(), port.peer(), port.address(),
                port.bits()));
    }

    @Override
    public void route(String namespace, Optional<String> gateway) {
        commands.add("route " + namespace + " " + gateway.orElse("nowhere"));
    }
}
