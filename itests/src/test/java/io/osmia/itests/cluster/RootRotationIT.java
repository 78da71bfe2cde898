package io.osmia.itests.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.AskingAgain;
import io.osmia.itests.harness.CfsslServer;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Pki;
import io.osmia.wire.swarmkit.ListClustersRequest;
import io.osmia.wire.swarmkit.RootCA;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.awaitility.Awaitility;
import org.bouncycastle.asn1.x500.X500Name;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A rotation of the cluster's root certificate, with nodes that were offline in the meantime. */
@ExtendWith(NodeLogs.class)
class RootRotationIT {

    @TempDir(factory = OnDisk.class)
    Path dir;

    @Test
    @DisplayName("waits for a node that is down and ends when it is back; expired certificates after that")
    void theRotationWaitsForEveryNode() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Node manager = cluster.found("m1");
            Node worker = cluster.joinWorker("w1");
            Node late = cluster.joinWorker("w2");
            String formerToken = cluster.tokens().getWorker();
            late.terminate();

            Pki.Root root = Pki.Root.named("second");
            rotateTo(manager, root);
            awaitIssuer(manager, root);
            awaitIssuer(worker, root);
            assertThat(rootOf(manager).hasRootRotation()).as("w2 is down").isTrue();
            late.launch();
            awaitRotated(cluster, root);
            assertThat(cluster.tokens().getWorker()).isNotEqualTo(formerToken);
            cluster.awaitReady(late);
            cluster.joinWorker("w3");

            anExpiredWorkerRenews(cluster, late, root);
            anExpiredManagerNeedsToBeTold(cluster, manager, root);
        }
    }

    @Test
    @DisplayName("several rotations in quick succession end at the last root; then a CA outside signs")
    void theLastRootWins() throws Exception {
        Pki.Root last = Pki.Root.named("last");
        try (Cluster cluster = Cluster.inJvm(dir);
                CfsslServer outside = new CfsslServer(last)) {
            Node manager = cluster.found("m1");
            cluster.joinWorker("w1");
            ok(manager, "cluster", "update", "--rotate-ca");
            ok(manager, "cluster", "update", "--rotate-ca");
            rotateTo(manager, last);
            awaitRotated(cluster, last);

            ok(manager, "cluster", "update", "--external-ca", "protocol=cfssl,url=" + outside.url());
            Node signed = cluster.joinWorker("w2");
            // The same request may be signed several times, if an answer came too late.
            assertThat(outside.signed()).containsOnly(signed.id().orElseThrow());
        }
    }

    @Test
    @LongTest
    void anExpiredClusterReturnsByItselfWithinTheGraceAndByOneFlagAfterIt() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Node first = cluster.found("m1");
            Pki.Root root = Pki.Root.named("own");
            rotateTo(first, root);
            awaitRotated(cluster, root);
            Node second = cluster.joinManager("m2");
            Node removed = cluster.joinManager("m3");
            List<Node> nodes = List.of(cluster.joinWorker("w1"), first, second);
            removed.terminate();
            AskingAgain.cli(first, "node", "demote", "m3");
            Awaitility.await("m3 is removed").atMost(Node.SOON).pollInterval(Duration.ofSeconds(1))
                    .until(() -> first.cli("node", "rm", "--force", "m3").code() == 0);

            stopAndExpire(nodes, root, Duration.ofDays(3));
            startAndAwaitRenewal(cluster, nodes);

            stopAndExpire(nodes, root, Duration.ofDays(200));
            first.launch();
            assertThat(first.awaitEnd(Node.SOON)).isNotZero();
            assertThat(first.logText()).contains("all managers with --expired-grace 6960h");
            List.of(first, second, removed).forEach(manager -> manager.flag("--expired-grace", "6960h"));
            startAndAwaitRenewal(cluster, nodes);

            expire(removed, root, Duration.ofDays(200));
            removed.launch();
            first.awaitLog(removed.id().orElseThrow() + " is not a member of the raft group");
            assertThat(isValid(removed)).isFalse();
            assertThat(first.logText()).doesNotContain("check the clocks", "empty state directory");
        }
    }

    private static void stopAndExpire(List<Node> nodes, Pki.Root root, Duration ago) throws Exception {
        for (Node node : nodes) {
            node.terminate();
            expire(node, root, ago);
        }
    }

    private static void startAndAwaitRenewal(Cluster cluster, List<Node> nodes) throws IOException {
        for (Node node : nodes) {
            node.launch();
        }
        for (Node node : nodes) {
            Awaitility.await("a new certificate in " + node.stateDir()).atMost(Cluster.BOUND)
                    .until(() -> isValid(node));
            cluster.awaitReady(node);
        }
    }

    private static boolean isValid(Node node) {
        return node.certificate().orElseThrow().getNotAfter().toInstant().isAfter(Instant.now());
    }

    private static void anExpiredWorkerRenews(Cluster cluster, Node node, Pki.Root root) throws Exception {
        node.terminate();
        expire(node, root, Duration.ofHours(1));
        node.launch();
        Awaitility.await("a new certificate")
                .atMost(Cluster.BOUND)
                .until(() -> isValid(node));
        cluster.awaitReady(node);
    }

    private static void anExpiredManagerNeedsToBeTold(Cluster cluster, Node manager, Pki.Root root) throws Exception {
        manager.terminate();
        expire(manager, root, Duration.ofHours(1));
        manager.flag("--expired-grace", "0").launch();
        assertThat(manager.awaitEnd(Cluster.BOUND)).isNotZero();
        assertThat(manager.logText()).contains("expired");
        manager.flag("--force-new-cluster").launch();
        cluster.awaitManager(manager);
        Awaitility.await("a new certificate")
                .atMost(Cluster.BOUND)
                .until(() -> isValid(manager));
    }

    /** Replaces the certificate by an expired one, with the same node id, key and root. */
    private static void expire(Node node, Pki.Root root, Duration ago) throws IOException {
        X509Certificate former = node.certificate().orElseThrow();
        X509Certificate expired = root.issue(
                X500Name.getInstance(former.getSubjectX500Principal().getEncoded()),
                former.getPublicKey(),
                Instant.now().minus(ago.plusHours(2)),
                Duration.ofHours(2),
                "swarm-manager", "swarm-ca", node.id().orElseThrow());
        Files.writeString(node.stateDir().resolve("certificates/swarm-node.crt"), Pki.pem(expired));
    }

    private void rotateTo(Node manager, Pki.Root root) throws Exception {
        Path certificate = Files.writeString(dir.resolve("root.crt"), Pki.pem(root.certificate()));
        Path key = Files.writeString(dir.resolve("root.key"), Pki.pem(root.keys()));
        ok(manager, "cluster", "update", "--rotate-ca", "--ca-cert", certificate.toString(), "--ca-key",
                key.toString());
    }

    private static void awaitIssuer(Node node, Pki.Root root) {
        Awaitility.await(node.stateDir() + " has a certificate of the new root")
                .atMost(Cluster.BOUND)
                .until(() -> isOf(node.certificate().orElseThrow(), root));
    }

    private static boolean isOf(X509Certificate leaf, Pki.Root root) {
        try {
            leaf.verify(root.keys().getPublic());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Waits until the rotation has ended and each node trusts only this root. */
    private static void awaitRotated(Cluster cluster, Pki.Root root) {
        Awaitility.await("the rotation is over")
                .atMost(Cluster.BOUND)
                .until(() -> !rootOf(cluster.anyManager()).hasRootRotation());
        String pem = Pki.pem(root.certificate()).strip();
        assertThat(rootOf(cluster.anyManager()).getCaCert().toString(US_ASCII).strip())
                .isEqualToNormalizingNewlines(pem);
        for (Node node : cluster.nodes()) {
            awaitIssuer(node, root);
            Awaitility.await(node.stateDir() + " trusts the new root alone")
                    .atMost(Cluster.BOUND)
                    .until(() -> Files.readString(node.stateDir().resolve("certificates/swarm-root-ca.crt"))
                            .strip()
                            .equals(pem));
        }
    }

    private static RootCA rootOf(Node manager) {
        return manager.control()
                .listClusters(ListClustersRequest.getDefaultInstance())
                .getClusters(0)
                .getRootCa();
    }

    private static void ok(Node node, String... words) throws Exception {
        var result = node.cli(words);
        assertThat(result.code()).as(String.join(" ", words) + ": " + result.err()).isZero();
    }
}
