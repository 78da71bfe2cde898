package io.osmia.docker.api;

import io.grpc.StatusRuntimeException;
import io.osmia.client.trial.PayloadKind;
import io.osmia.docker.api.containers.HostRoutes;
import io.osmia.docker.api.json.InvalidJsonException;
import io.osmia.docker.api.routing.Errors;
import io.osmia.docker.api.routing.Request;
import io.osmia.docker.api.routing.Routes;
import io.osmia.http.HttpException;
import io.osmia.http.HttpExchange;
import io.osmia.http.HttpFront;
import io.osmia.roles.Credentials;
import io.osmia.roles.LocalAttachments;
import io.osmia.settings.node.NodeSettings;
import io.osmia.wire.engine.EngineVersions;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Version;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Negotiates the version, selects the route, and gives errors Docker's status and text. */
@Component(property = HttpFront.DOCKER)
public final class DockerApi implements HttpFront {

    /** Minor versions of the API; the major version is 1. */
    static final int NEWEST = EngineVersions.OWN;
    static final int OLDEST = 24;
    private static final Pattern VERSION = Pattern.compile("/v(\\d{1,4})(?:\\.(\\d{1,4}))?(?=/)");

    /** Absent while the node joins. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable Credentials credentials;
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable LocalAttachments attachments;

    private final Routes routes = new Routes();
    /** The cluster as one host. These routes come first, except on the socket of a task, which has its node's engine. */
    private final Routes hostRoutes = new Routes();

    @Activate
    public DockerApi(BundleContext bundle, @Reference NodeSettings settings) {
        this(bundle.getBundle().getVersion(), settings.hostname());
    }

    private DockerApi(Version version, String hostname) {
        new SystemRoutes(version.getMajor() + "." + version.getMinor() + "." + version.getMicro(), hostname,
                () -> Optional.ofNullable(credentials).map(Credentials::nodeId)).addTo(routes);
        SwarmRoutes.addTo(routes);
        NodeRoutes.addTo(routes);
        LogRoutes.addTo(routes);
        ServiceRoutes.addTo(routes);
        TaskRoutes.addTo(routes);
        NetworkRoutes.addTo(routes);
        new MemberRoutes(() -> Optional.ofNullable(attachments),
                () -> Optional.ofNullable(credentials).map(Credentials::nodeId)).addTo(routes);
        new PayloadRoutes(PayloadKind.SECRET, "secret").addTo(routes);
        new PayloadRoutes(PayloadKind.CONFIG, "config").addTo(routes);
        VolumeRoutes.addTo(routes);
        EventRoutes.addTo(routes);
        EngineRoutes.addTo(routes);
        HostRoutes.addTo(hostRoutes);
    }

    /** The method and path pattern of every route. */
    public static List<String> routes() {
        DockerApi api = new DockerApi(Version.emptyVersion, "");
        return Stream.of(api.hostRoutes, api.routes).flatMap(table -> table.texts().stream()).toList();
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        exchange.setHeader("Api-Version", "1." + NEWEST);
        exchange.setHeader("Ostype", "linux");
        exchange.setHeader("Docker-Experimental", "false");
        Matcher prefix = VERSION.matcher(exchange.path());
        boolean versioned = prefix.lookingAt();
        int version = versioned ? minorVersion(prefix) : NEWEST;
        String path = exchange.path().substring(versioned ? prefix.end() : 0);
        Routes.Match route = hostRoutes.find(exchange.method(), path)
                .filter(_ -> !exchange.isFromTask())
                .or(() -> routes.find(exchange.method(), path))
                .orElseThrow(() -> new HttpException(404, "page not found"));
        try {
            route.handler().handle(new Request(exchange, version, route.argument()));
        } catch (InvalidJsonException e) {
            throw new HttpException(400, String.valueOf(e.getMessage()));
        } catch (StatusRuntimeException e) {
            throw Errors.of(e);
        }
    }

    private static int minorVersion(Matcher prefix) throws HttpException {
        int major = Integer.parseInt(prefix.group(1));
        int minor = Integer.parseInt(Objects.requireNonNullElse(prefix.group(2), "0"));
        String given = "client version " + prefix.group().substring(2);
        if (major > 1 || (major == 1 && minor > NEWEST)) {
            throw new HttpException(400, given + " is too new. Maximum supported API version is 1." + NEWEST);
        }
        if (major < 1 || minor < OLDEST) {
            throw new HttpException(400, given + " is too old. Minimum supported API version is 1." + OLDEST
                    + ", please upgrade your client to a newer version");
        }
        return minor;
    }
}
