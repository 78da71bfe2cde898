package io.osmia.ca.internal.client;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.osmia.ca.CaException;
import io.osmia.ca.internal.Kek;
import io.osmia.transport.Backoff;
import io.osmia.wire.swarmkit.CAGrpc;
import io.osmia.wire.swarmkit.GetRootCACertificateRequest;
import io.osmia.wire.swarmkit.GetUnlockKeyRequest;
import io.osmia.wire.swarmkit.GetUnlockKeyResponse;
import io.osmia.wire.swarmkit.IssuanceStatus;
import io.osmia.wire.swarmkit.IssueNodeCertificateRequest;
import io.osmia.wire.swarmkit.NodeCAGrpc;
import io.osmia.wire.swarmkit.NodeCertificateStatusRequest;
import io.osmia.wire.swarmkit.NodeCertificateStatusResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The calls of a node to the cluster's CA (rules 7.5.1 to 7.5.5). They block; an interrupt ends a call with a
 * CaException.
 */
public final class CaClient {

    private static final Logger LOG = LoggerFactory.getLogger(CaClient.class);

    /** For production: really waits. */
    public static final Pause REAL_TIME = duration -> Thread.sleep(duration);

    static final int TRIES = 5;
    private static final Duration BETWEEN_TRIES = Duration.ofSeconds(2);

    /** Failed polls in a row after which the certificate is requested again. */
    private static final int FAILED_POLLS = 10;

    private final Pause pause;
    private final Backoff polling;

    public CaClient(Pause pause, RandomGenerator random) {
        this.pause = pause;
        this.polling = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(1), Duration.ofSeconds(30), random);
    }

    /** The cluster's trust bundle as a manager returns it, not verified. */
    public byte[] root(CaConnector connector) {
        return tried(() -> {
            try (CaConnection connection = connector.connect()) {
                return connection
                        .call(
                                CAGrpc::newBlockingStub,
                                ca -> ca.getRootCACertificate(GetRootCACertificateRequest.getDefaultInstance()))
                        .getCertificate()
                        .toByteArray();
            }
        });
    }

    /**
     * The unlock key of the managers (rule 7.5.5).
     *
     * @param connector has to use a manager's certificate
     */
    public Kek unlockKey(CaConnector connector) {
        try {
            return tried(() -> {
                try (CaConnection connection = connector.connect()) {
                    return kek(connection.call(
                            CAGrpc::newBlockingStub, ca -> ca.getUnlockKey(GetUnlockKeyRequest.getDefaultInstance())));
                }
            });
        } catch (CaCallException e) {
            if (e.code() == Status.Code.UNIMPLEMENTED) {
                return Kek.NONE;
            }
            throw e;
        }
    }

    private static Kek kek(GetUnlockKeyResponse answer) {
        ByteString key = answer.getUnlockKey();
        return new Kek(
                key.isEmpty() ? Optional.empty() : Optional.of(key.toByteArray()),
                answer.getVersion().getIndex());
    }

    /**
     * Obtains a certificate for the key of a signing request: PEM, leaf first, not verified.
     *
     * @throws CaException when the request is refused, cannot be signed, or no manager answers
     */
    public byte[] certificate(CaConnector connector, IssueNodeCertificateRequest request) {
        return tried(() -> {
            try (CurrentConnection current = new CurrentConnection(connector)) {
                String nodeId = current.connection
                        .call(NodeCAGrpc::newBlockingStub, ca -> ca.issueNodeCertificate(request))
                        .getNodeId();
                return poll(current, nodeId, request.getCsr());
            }
        });
    }

    /** The current connection. As long as it works, the manager that took the request is also asked for its result. */
    private static final class CurrentConnection implements AutoCloseable {

        private final CaConnector connector;
        private CaConnection connection;

        CurrentConnection(CaConnector connector) {
            this.connector = connector;
            this.connection = connector.connect();
        }

        void another() {
            connection.close();
            connection = connector.connect();
        }

        @Override
        public void close() {
            connection.close();
        }
    }

    private byte[] poll(CurrentConnection current, String nodeId, ByteString csr) {
        NodeCertificateStatusRequest question =
                NodeCertificateStatusRequest.newBuilder().setNodeId(nodeId).build();
        int failures = 0;
        for (int polls = 1;; polls++) {
            try {
                NodeCertificateStatusResponse answer =
                        current.connection.call(NodeCAGrpc::newBlockingStub, ca -> ca.nodeCertificateStatus(question));
                failures = 0;
                if (isIssued(answer, csr, nodeId)) {
                    return answer.getCertificate().getCertificate().toByteArray();
                }
            } catch (CaCallException e) {
                if (e.isRefusal() || ++failures == FAILED_POLLS) {
                    throw e;
                }
                if (e.code() != Status.Code.DEADLINE_EXCEEDED) {
                    current.another();
                }
            }
            pause.of(polling.after(polls));
        }
    }

    private static boolean isIssued(NodeCertificateStatusResponse answer, ByteString csr, String nodeId) {
        if (!answer.getCertificate().getCsr().equals(csr)) {
            return false;
        }
        IssuanceStatus status = answer.getStatus();
        return switch (status.getState()) {
            case ISSUED, ROTATE -> true;
            case FAILED -> throw new CaException(
                    "the cluster's CA could not sign the certificate of node " + nodeId + ": " + status.getErr());
            default -> false;
        };
    }

    private <R> R tried(Supplier<R> call) {
        for (int attempt = 1;; attempt++) {
            try {
                return call.get();
            } catch (CaCallException e) {
                if (e.isRefusal() || e.isOutOfTime() || attempt == TRIES) {
                    throw e;
                }
                LOG.info("the cluster's CA did not answer, try {} of {}: {}", attempt, TRIES, e.getMessage());
            }
            pause.of(BETWEEN_TRIES);
        }
    }
}
