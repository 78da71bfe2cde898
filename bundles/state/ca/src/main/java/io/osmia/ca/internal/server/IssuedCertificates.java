package io.osmia.ca.internal.server;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import io.osmia.roles.Ids;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.IssuedCertificate;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Extension;
import io.osmia.wire.swarmkit.Resource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** The record of clients' certificates, as resources of an extension, which managers of every version can store. */
final class IssuedCertificates {

    private static final String KIND = "osmia.certificate";

    /** How long an expired certificate stays on record. */
    private static final Duration KEPT = Duration.ofDays(30);

    private IssuedCertificates() {}

    /** Records a certificate, and removes the records that are too old. */
    static Resource add(Tx tx, Ids ids, IssuedCertificate certificate) {
        if (tx.find(Table.EXTENSIONS, By.name(KIND)).isEmpty()) {
            tx.create(Table.EXTENSIONS, Extension.newBuilder()
                    .setId(ids.next())
                    .setAnnotations(Annotations.newBuilder().setName(KIND))
                    .setDescription("certificates of people and programs")
                    .build());
        }
        Instant bound = Times.of(certificate.getIssued()).minus(KEPT);
        for (Resource stored : List.copyOf(tx.find(Table.RESOURCES, new By.Kind(KIND)))) {
            if (read(stored).anyMatch(old -> Times.of(old.getExpires()).isBefore(bound))) {
                tx.delete(Table.RESOURCES, stored.getId());
            }
        }
        String id = ids.next();
        return tx.create(Table.RESOURCES, Resource.newBuilder()
                .setId(id)
                .setAnnotations(Annotations.newBuilder().setName(KIND + "." + id))
                .setKind(KIND)
                .setPayload(Any.pack(certificate))
                .build());
    }

    static List<IssuedCertificate> all(View view) {
        return view.find(Table.RESOURCES, new By.Kind(KIND)).stream().flatMap(IssuedCertificates::read).toList();
    }

    /** Clients may change resources, so the payload can be anything. */
    private static Stream<IssuedCertificate> read(Resource resource) {
        try {
            return Stream.of(resource.getPayload().unpack(IssuedCertificate.class));
        } catch (InvalidProtocolBufferException other) {
            return Stream.empty();
        }
    }
}
