package io.osmia.docker.api;

import com.google.gson.JsonObject;
import com.google.gson.stream.JsonWriter;
import com.google.protobuf.ByteString;
import io.osmia.client.OsmiaClient;
import io.osmia.docker.api.json.DockerJson;
import io.osmia.docker.api.json.SpecMerge;
import io.osmia.docker.api.routing.Request;
import io.osmia.docker.api.routing.Routes;
import io.osmia.http.HttpException;
import io.osmia.model.UnlockKey;
import io.osmia.wire.swarmkit.CAGrpc;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.ClusterSpec;
import io.osmia.wire.swarmkit.GetUnlockKeyRequest;
import io.osmia.wire.swarmkit.KeyRotation;
import io.osmia.wire.swarmkit.NodeTLSInfo;
import io.osmia.wire.swarmkit.UpdateClusterRequest;
import io.osmia.wire.swarmkit.Version;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;

/** The cluster object, its tokens and its unlock key. */
final class SwarmRoutes {

    private static final String MEMBER = "This node is already part of a swarm. ";

    private SwarmRoutes() {}

    static void addTo(Routes routes) {
        routes.add("GET /swarm", SwarmRoutes::inspect)
                .add("POST /swarm/update", SwarmRoutes::update)
                .add("GET /swarm/unlockkey", SwarmRoutes::unlockKey)
                .add("POST /swarm/init", Routes.refusal(503, MEMBER
                        + "Osmia initializes a cluster when 'osmia node' starts with an empty state directory."))
                .add("POST /swarm/join", Routes.refusal(503, MEMBER
                        + "To join a cluster, start 'osmia node --join-addr ADDRESS --join-token TOKEN'"
                        + " with an empty state directory."))
                .add("POST /swarm/leave", Routes.refusal(503,
                        "An Osmia node does not leave while it runs. Stop it, then run 'osmia node leave'."))
                .add("POST /swarm/unlock", Routes.refusal(409,
                        "swarm is not locked; a locked manager takes its key at start: 'osmia node --unlock-key KEY'"));
    }

    private static Cluster cluster(OsmiaClient client) throws HttpException {
        return client.clusters().list().stream().findFirst()
                .orElseThrow(() -> new HttpException(503, "the cluster is being initialized; try again"));
    }

    private static void inspect(Request request) throws IOException {
        Cluster cluster = cluster(request.client());
        request.response().json(200, out -> {
            writeCluster(out.beginObject(), cluster);
            DockerJson.write(out.name("JoinTokens"), cluster.getRootCa().getJoinTokens());
            out.endObject();
        });
    }

    /** Writes the members that {@code /swarm} and {@code /info} share. */
    static void writeCluster(JsonWriter out, Cluster cluster) throws IOException {
        DockerJson.writeMembers(out, cluster);
        DockerJson.write(out.name("TLSInfo"), tlsInfo(cluster.getRootCa().getCaCert()));
        out.name("RootRotationInProgress").value(cluster.getRootCa().hasRootRotation());
    }

    /** {@code docker swarm ca --rotate} waits until each node reports the same. */
    private static NodeTLSInfo tlsInfo(ByteString rootPem) throws IOException {
        try {
            var root =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(rootPem.newInput());
            return NodeTLSInfo.newBuilder()
                    .setTrustRoot(rootPem)
                    .setCertIssuerSubject(ByteString.copyFrom(root.getSubjectX500Principal().getEncoded()))
                    .setCertIssuerPublicKey(ByteString.copyFrom(root.getPublicKey().getEncoded()))
                    .build();
        } catch (CertificateException e) {
            throw new IOException("the root certificate of the cluster cannot be read: " + e.getMessage(), e);
        }
    }

    private static void update(Request request) throws IOException {
        JsonObject body = request.body();
        Version version = request.objectVersion("swarm");
        Cluster cluster = cluster(request.client().linearizable());
        ClusterSpec stored = cluster.getSpec();
        ClusterSpec.Builder spec = SpecMerge.of(stored, body, request.version()).toBuilder();
        // Clients leave out what they take for a default, but these three cannot change.
        if (spec.getAnnotations().getName().isEmpty()) {
            spec.getAnnotationsBuilder().setName(stored.getAnnotations().getName());
        }
        if (spec.getRaft().getElectionTick() == 0) {
            spec.getRaftBuilder().setElectionTick(stored.getRaft().getElectionTick());
        }
        if (spec.getRaft().getHeartbeatTick() == 0) {
            spec.getRaftBuilder().setHeartbeatTick(stored.getRaft().getHeartbeatTick());
        }
        // The managers write the cluster after each new unlock key. A rotation that keeps the spec overwrites nothing.
        boolean onlyRotates = request.flag("rotateManagerUnlockKey") && spec.build().equals(stored);
        request.control().updateCluster(UpdateClusterRequest.newBuilder()
                .setClusterId(cluster.getId())
                .setClusterVersion(onlyRotates ? cluster.getMeta().getVersion() : version)
                .setSpec(spec)
                .setRotation(KeyRotation.newBuilder()
                        .setWorkerJoinToken(request.flag("rotateWorkerToken"))
                        .setManagerJoinToken(request.flag("rotateManagerToken"))
                        .setManagerUnlockKey(request.flag("rotateManagerUnlockKey")))
                .build());
        request.response().empty(200);
    }

    private static void unlockKey(Request request) throws IOException {
        ByteString key = CAGrpc.newBlockingStub(request.client().channel()).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                .getUnlockKey(GetUnlockKeyRequest.getDefaultInstance()).getUnlockKey();
        request.response().json(200, out -> out.beginObject()
                .name("UnlockKey").value(key.isEmpty() ? "" : UnlockKey.format(key.toByteArray())).endObject());
    }
}
