package io.osmia.addon.routes;

import io.osmia.client.plugin.CommandException;
import io.osmia.client.plugin.Invocation;
import io.osmia.wire.osmia.RegistriesGrpc;
import io.osmia.wire.osmia.ResolveImageRequest;
import io.osmia.wire.osmia.ResolveImageResponse;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Service;
import java.util.List;

/** The deployed stack {@code routes}, compared with the shipped one and with its registries. */
final class ProxyStack {

    /** The label {@code routes.revision} in {@code stack.yml}. Raise both with each change that running proxies should get. */
    static final int REVISION = 3;

    private ProxyStack() {}

    private static boolean has(Service service) {
        return service.getSpec().getAnnotations().getLabelsOrDefault("com.docker.stack.namespace", "").equals("routes");
    }

    /** A proxy without the label has revision 1. */
    static boolean isOutdated(List<Service> services) {
        return services.stream().filter(service -> has(service) && RouteTable.isProxy(service))
                .map(proxy -> proxy.getSpec().getAnnotations().getLabelsOrDefault("routes.revision", "1"))
                .anyMatch(revision -> revision.matches("[0-9]{1,6}") && Integer.parseInt(revision) < REVISION);
    }

    static List<Service> services(Invocation call) {
        List<Service> services =
                call.client().linearizable().services().list().stream().filter(ProxyStack::has).toList();
        if (services.isEmpty()) {
            throw new CommandException("the stack routes is not deployed; run 'osmia route enable'");
        }
        return services;
    }

    /** Asks the registry first, because {@code service update} would drop the digest during an outage. */
    static void renewImage(Invocation call, Service service) {
        String name = service.getSpec().getAnnotations().getName();
        ContainerSpec container = service.getSpec().getTask().getContainer();
        String tag = container.getImage().replaceFirst("@.*", "");
        if (service.getSpec().getAnnotations().getLabelsOrDefault("com.docker.stack.image", "").contains("@")) {
            call.println("service " + name + " keeps the digest that its stack file names");
            return;
        }
        ResolveImageResponse answer = RegistriesGrpc.newBlockingStub(call.client().channel())
                .resolveImage(ResolveImageRequest.newBuilder().setImage(tag)
                        .setRegistryAuth(container.getPullOptions().getRegistryAuth()).build());
        if (!answer.getProblem().isEmpty()) {
            throw new CommandException("service " + name + " keeps its image: " + answer.getProblem());
        }
        if (container.getImage().endsWith(answer.getDigest())) {
            call.println("service " + name + " is up to date");
        } else {
            call.println("Updating service " + name + " to the newest " + tag);
            call.osmia("", "service", "update", name, "--image", tag + "@" + answer.getDigest(), "--wait");
        }
    }
}
