package io.osmia.executor.podman.internal;

import com.google.gson.JsonObject;
import io.osmia.api.executor.ExecutorException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Resolves {@code host-gateway}, Docker's keyword for the machine's address. Podman 4 would write the keyword itself
 * into {@code /etc/hosts}.
 */
final class HostGateway {

    private static final String WORD = "host-gateway";

    private HostGateway() {}

    /** Replaces the word in the host entries of a request, which have the form {@code name:address} (rule 6.15.14). */
    static void resolveIn(JsonObject request) throws ExecutorException {
        List<String> entries = new ArrayList<>();
        for (String entry : Json.texts(request, "hostadd")) {
            entries.add(resolve(entry));
        }
        Json.addUnlessEmpty(request, "hostadd", entries);
    }

    static String resolve(String entry) throws ExecutorException {
        return entry.endsWith(":" + WORD) ? entry.substring(0, entry.length() - WORD.length()) + requiredAddress()
                : entry;
    }

    private static String requiredAddress() throws ExecutorException {
        return address().orElseThrow(
                () -> Refusals.never(
                        WORD + " needs an IPv4 address of this machine, and it has none; give an address instead"));
    }

    /**
     * An address of the machine. That of Podman's bridge is unsuitable, because it only exists while a container uses
     * that network.
     */
    static Optional<String> address() throws ExecutorException {
        try {
            List<NetworkInterface> devices = Collections.list(NetworkInterface.getNetworkInterfaces());
            devices.sort(Comparator.comparing(NetworkInterface::getIndex));
            for (NetworkInterface device : devices) {
                for (InetAddress address : Collections.list(device.getInetAddresses())) {
                    if (address instanceof Inet4Address && !address.isLoopbackAddress() && device.isUp()) {
                        return Optional.of(address.getHostAddress());
                    }
                }
            }
        } catch (SocketException e) {
            throw ExecutorException.temporary("podman: cannot list the addresses for " + WORD + ": " + e.getMessage());
        }
        return Optional.empty();
    }
}
