package io.osmia.listener.services;

import io.osmia.model.ImageReference;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.wire.osmia.ImageVersion;
import io.osmia.wire.osmia.PushedImage;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Service;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The records of the images that were copied to the nodes, by their names. */
record PushedImages(Store store, long term) {

    private static final RecordKind<PushedImage> RECORDS = new RecordKind<>("osmia.pushed-images",
            "images that were copied to the nodes", PushedImage.getDefaultInstance(), true);

    /** Records that no service names. An image is pushed before its service exists, and a stack can roll back ten deployments. */
    static final int MOST_UNUSED = 200;

    /** At once, since a transaction has a limit. */
    private static final int MOST_REMOVED = 20;

    /** An imported image can have only an id. */
    private static boolean isName(String name) {
        return !name.startsWith("sha256:") && ImageReference.parse(name).isPresent();
    }

    Optional<PushedImage> get(String name) {
        return Optional.of(RECORDS.get(store.view(), ImageReference.localName(name))).filter(PushedImage::hasVersion);
    }

    /** Records what the name means from now on. */
    void put(String name, ImageVersion version, Collection<Node> holders) {
        if (isName(name)) {
            store.update(term, tx -> {
                RECORDS.putIfRoom(tx, ImageReference.localName(name), PushedImage.newBuilder().setVersion(version)
                        .addAllNodeIds(holders.stream().map(Node::getId).sorted().toList()).build());
                removeOldest(tx, ImageReference.localName(name));
                return true;
            });
        }
    }

    /** Does nothing if another version was pushed meanwhile. */
    void addNodes(String name, ImageVersion version, Collection<Node> nodes) {
        String key = ImageReference.localName(name);
        store.update(term, tx -> {
            PushedImage stored = RECORDS.get(tx, key);
            if (stored.hasVersion() && stored.getVersion().equals(version)) {
                RECORDS.putIfRoom(tx, key, stored.toBuilder().clearNodeIds().addAllNodeIds(
                        Stream.concat(stored.getNodeIdsList().stream(), nodes.stream().map(Node::getId))
                                .filter(id -> tx.get(Table.NODES, id) != null).distinct().sorted().toList())
                        .build());
            }
            return true;
        });
    }

    private static void removeOldest(Tx tx, String newest) {
        List<Resource> records = tx.find(Table.RESOURCES, new By.Kind(RECORDS.kind()));
        if (records.size() <= MOST_UNUSED) {
            return;
        }
        Set<String> used = new HashSet<>(Set.of(newest));
        for (Service service : tx.find(Table.SERVICES, By.ALL)) {
            used.add(ImageReference.localName(service.getSpec().getTask().getContainer().getImage()));
            used.add(ImageReference.localName(service.getPreviousSpec().getTask().getContainer().getImage()));
        }
        records.stream()
                .sorted(Comparator.comparingLong((Resource record) -> record.getMeta().getVersion().getIndex())
                        .reversed())
                .flatMap(record -> RECORDS.key(record).stream())
                .filter(key -> !used.contains(key))
                .skip(MOST_UNUSED)
                .limit(MOST_REMOVED)
                .toList()
                .forEach(key -> RECORDS.remove(tx, key));
    }
}
