package io.osmia.monitoring.internal;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.osmia.api.notification.Problem;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.IssuedCertificate;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Resource;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** Finds certificates near their end: the root, those of ready nodes, and the newest of each client. Not thread-safe. */
final class CertificateProblems {

    /** Problem: a certificate has expired, or has less than a tenth of its validity period and less than 90 days left. */
    private static final String CERTIFICATE_ENDING = "certificate-ending";
    /** Problem: like {@code certificate-ending}, but for the cluster's root certificate. */
    private static final String ROOT_ENDING = "root-ending";

    private static final String CLIENTS = "osmia.certificate";

    /** Nodes renew at 80 % of the lifetime at the latest, so the last tenth is only reached if that fails. */
    private static final int LAST_PART = 10;

    private static final Duration LONGEST_NOTICE = Duration.ofDays(90);

    /** The cluster forgets an expired certificate of a client after this time. */
    private static final Duration ON_RECORD = Duration.ofDays(30);

    private record Validity(Instant begin, Instant end) {

        String cause(Instant now) {
            return "The certificate " + (now.isBefore(end) ? "ends" : "has expired") + " at "
                    + end.truncatedTo(ChronoUnit.SECONDS) + ".";
        }

        boolean isEnding(Instant now) {
            Duration left = Duration.between(now, end);
            return left.compareTo(LONGEST_NOTICE) < 0
                    && left.compareTo(Duration.between(begin, end).dividedBy(LAST_PART)) < 0;
        }
    }

    /** By PEM, the certificates of the last call. */
    private Map<ByteString, Optional<Validity>> parsed = new HashMap<>();

    List<Problem> find(View view, Instant now) {
        Map<ByteString, Optional<Validity>> earlier = parsed;
        parsed = new HashMap<>();
        List<Problem> found = new ArrayList<>();
        for (Cluster cluster : view.find(Table.CLUSTERS, By.ALL)) {
            validity(cluster.getRootCa().getCaCert(), earlier).filter(root -> root.isEnding(now))
                    .ifPresent(
                            root -> found.add(Problem.critical(ROOT_ENDING, "certificate", "", "root", root.cause(now))
                                    .next("Rotate the root CA.", "osmia cluster update --rotate-ca")));
            clients(view).forEach((name, client) -> {
                if (client.isEnding(now) && now.isBefore(client.end().plus(ON_RECORD))
                        && !cluster.containsBlacklistedCertificates(name)) {
                    found.add(Problem.warning(CERTIFICATE_ENDING, "certificate", "", name, client.cause(now))
                            .next("Issue a new certificate, or revoke this one by its name.",
                                    "osmia cluster certificate"));
                }
            });
        }
        for (Node node : view.find(Table.NODES, By.ALL)) {
            if (node.getStatus().getState() == NodeStatus.State.READY) {
                validity(node.getCertificate().getCertificate(), earlier).filter(own -> own.isEnding(now))
                        .ifPresent(own -> found.add(Problem
                                .warning(CERTIFICATE_ENDING, "node", node.getId(), Texts.name(node), own.cause(now))
                                .next("To see why the node has not renewed its certificate, run 'journalctl -u"
                                        + " osmia' there.",
                                        "osmia node inspect " + node.getId())));
            }
        }
        return found;
    }

    private static Map<String, Validity> clients(View view) {
        Map<String, Validity> newest = new TreeMap<>();
        for (Resource resource : view.find(Table.RESOURCES, new By.Kind(CLIENTS))) {
            try {
                IssuedCertificate issued = resource.getPayload().unpack(IssuedCertificate.class);
                newest.merge(issued.getName(),
                        new Validity(Times.of(issued.getIssued()), Times.of(issued.getExpires())),
                        BinaryOperator.maxBy(Comparator.comparing(Validity::end)));
            } catch (InvalidProtocolBufferException other) {
                // Clients may change resources, so the payload can be anything.
            }
        }
        return newest;
    }

    private Optional<Validity> validity(ByteString pem, Map<ByteString, Optional<Validity>> earlier) {
        return parsed.computeIfAbsent(pem, _ -> earlier.computeIfAbsent(pem, CertificateProblems::parse));
    }

    private static Optional<Validity> parse(ByteString pem) {
        try {
            X509Certificate first =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(pem.newInput());
            return Optional.of(new Validity(first.getNotBefore().toInstant(), first.getNotAfter().toInstant()));
        } catch (CertificateException notIssued) {
            return Optional.empty();
        }
    }
}
