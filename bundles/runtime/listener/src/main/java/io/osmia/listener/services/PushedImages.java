package io.osmia.listener.services;

import io.osmia.model.ImageReference;
import io.osmia.model.PushedTag;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.wire.osmia.ImageVersion;
import io.osmia.wire.osmia.PushedImage;
import io.osmia.wire.swarmkit.Node;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The records of the images that were copied to the nodes, by their names. */
record PushedImages(Store store, long term) {

    private static final RecordKind<PushedImage> RECORDS = RecordKind.PUSHED_IMAGES;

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
                put(tx, ImageReference.localName(name), version, holders);
                return true;
            });
        }
    }

    private static void put(Tx tx, String key, ImageVersion version, Collection<Node> holders) {
        RECORDS.putIfRoom(tx, key, RECORDS.get(tx, key).toBuilder().setVersion(version).clearNodeIds()
                .addAllNodeIds(holders.stream().map(Node::getId).sorted().toList()).build());
        removeOldest(tx, key);
    }

    /**
     * Records the nodes that have the {@link PushedTag} of this version.
     *
     * @return the tags of former versions that nothing needs any more
     */
    List<String> keep(String name, ImageVersion version, Collection<Node> holders) {
        String key = ImageReference.localName(name);
        String newest = PushedTag.version(version.getContentDigest());
        return store.update(term, tx -> {
            put(tx, PushedTag.of(key, newest), version, holders);
            PushedImage stored = RECORDS.get(tx, key);
            List<String> versions = new ArrayList<>(stored.getKeptVersionsList());
            versions.remove(newest);
            versions.add(newest);
            Set<String> used = used(tx);
            List<String> outdated = versions.reversed().stream().skip(PushedTag.LAST_VERSIONS)
                    .filter(former -> !used.contains(PushedTag.of(key, former))).limit(MOST_REMOVED).toList();
            versions.removeAll(outdated);
            RECORDS.putIfRoom(tx, key, stored.toBuilder().clearKeptVersions().addAllKeptVersions(versions).build());
            List<String> tags = outdated.stream().map(former -> PushedTag.of(key, former)).toList();
            tags.forEach(tag -> RECORDS.remove(tx, tag));
            return tags;
        });
    }

    /** The local names of the images of all services and their revisions, with and without their versions. */
    private static Set<String> used(Tx tx) {
        return Stream.concat(RecordKind.FORMER_SPECS.withPrefix(tx, "").values().stream(),
                tx.find(Table.SERVICES, By.ALL).stream()
                        .flatMap(service -> Stream.of(service.getSpec(), service.getPreviousSpec())))
                .map(spec -> ImageReference.localName(spec.getTask().getContainer().getImage()))
                .flatMap(image -> Stream.of(image, PushedTag.name(image))).collect(Collectors.toSet());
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
        List<String> names = RECORDS.newestFirst(tx);
        if (names.size() <= MOST_UNUSED) {
            return;
        }
        Set<String> used = used(tx);
        names.stream()
                .filter(key -> !key.equals(newest) && !used.contains(key))
                .skip(MOST_UNUSED)
                .limit(MOST_REMOVED)
                .toList()
                .forEach(key -> RECORDS.remove(tx, key));
    }
}
