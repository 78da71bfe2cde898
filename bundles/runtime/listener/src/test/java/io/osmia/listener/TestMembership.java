package io.osmia.listener;

import io.osmia.roles.Membership;
import io.osmia.roles.Registration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Two managers; the test decides which one leads. */
final class TestMembership implements Membership {

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile List<Member> members = List.of();

    /**
     * @param address address of the new leader
     */
    void leads(String nodeId, String address) {
        members = List.of(new Member(7, nodeId, address, "", true, true));
        listeners.forEach(Runnable::run);
    }

    void nobodyLeads() {
        members = List.of();
        listeners.forEach(Runnable::run);
    }

    @Override
    public List<Member> members() {
        return members;
    }

    @Override
    public Registration onChange(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }
}
