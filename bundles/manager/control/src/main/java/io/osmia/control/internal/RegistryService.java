package io.osmia.control.internal;

import io.grpc.BindableService;
import io.osmia.control.UnaryService;
import io.osmia.control.calls.StoreAccess;
import io.osmia.control.internal.registry.RegistryCalls;
import io.osmia.control.internal.registry.RegistryClient;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.store.Store;
import io.osmia.wire.osmia.RegistriesGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** {@code osmia.v1.Registries}, on the leader. */
@Component(service = {BindableService.class, RegistryService.class}, configurationPid = "io.osmia.registries")
@Designate(ocd = RegistryService.Config.class)
public final class RegistryService extends UnaryService {

    private static final Duration TIMEOUT = Duration.ofSeconds(9);

    /** Settings, file {@code conf/io.osmia.registries.cfg}. */
    @ObjectClassDefinition(name = "Registries", description = "How the leader connects to registries of images")
    @interface Config {

        @AttributeDefinition(description = "Whether registries are asked for the digests of images")
        boolean resolve() default true;

        @AttributeDefinition(description = "Registries that may be used without TLS, separated by commas")
        String plain_http() default "";

        @AttributeDefinition(description = "Folders with CA certificates in REGISTRY/*.crt, separated by commas")
        String certificates() default "/etc/docker/certs.d,/etc/containers/certs.d";
    }

    private final RegistryCalls calls;

    @Activate
    public RegistryService(
            Config config,
            @Reference Leadership leadership,
            @Reference Store store,
            @Reference Clock clock,
            @Reference Ids ids) {
        super(RegistriesGrpc.getServiceDescriptor());
        RegistryClient client = new RegistryClient(
                words(config.plain_http()).collect(Collectors.toSet()),
                words(config.certificates()).map(Path::of).toList(),
                TIMEOUT);
        calls =
                new RegistryCalls(new StoreAccess(store, leadership.term(), clock, ids), client, config.resolve());
        serve(RegistriesGrpc.getResolveImageMethod(), calls::resolve);
        serve(RegistriesGrpc.getLoginMethod(), calls::login);
    }

    public RegistryCalls calls() {
        return calls;
    }

    private static Stream<String> words(String setting) {
        return Stream.of(setting.split(",", -1)).map(String::strip).filter(word -> !word.isEmpty());
    }
}
