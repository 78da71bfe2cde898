package io.osmia.store;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.osmia.model.PrivateResources;
import io.osmia.settings.Autoscale;
import io.osmia.wire.osmia.JobRuns;
import io.osmia.wire.osmia.PluginValues;
import io.osmia.wire.osmia.PushedImage;
import io.osmia.wire.osmia.ScaleHistory;
import io.osmia.wire.osmia.ServiceRevisions;
import io.osmia.wire.osmia.SlotAddresses;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.osmia.TrustedIssuer;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Extension;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A kind of state that has no place in SwarmKit's messages, by key, such as the id of a service. Each record is a resource of an
 * extension, which managers of every version can store and pass on (rule 1.9.4).
 *
 * @param kind name and id of the extension
 * @param empty the record of a key that has none
 * @param sealed whether viewers must not read the records, and no client may change them
 */
public record RecordKind<T extends Message>(String kind, String description, T empty, boolean sealed) {

    public static final RecordKind<JobRuns> JOB_RUNS =
            new RecordKind<>("osmia.job-runs", "runs of periodic jobs", JobRuns.getDefaultInstance());

    public static final RecordKind<ScaleHistory> SCALE_HISTORY =
            new RecordKind<>(Autoscale.HISTORY, "changes of replicas by load", ScaleHistory.getDefaultInstance());

    public static final RecordKind<ServiceRevisions> REVISIONS =
            new RecordKind<>("osmia.revisions", "histories of services", ServiceRevisions.getDefaultInstance());

    public static final RecordKind<StagedUpdate> STAGED_UPDATE = new RecordKind<>(
            "osmia.staged-update", "canary and blue-green updates", StagedUpdate.getDefaultInstance());

    /** Has several records for a service, so its keys are the id of the service and the number of the revision. */
    public static final RecordKind<ServiceSpec> FORMER_SPECS =
            new RecordKind<>("osmia.former-specs", "former specs of services", ServiceSpec.getDefaultInstance());

    /** Its keys are the names of plugins. */
    public static final RecordKind<PluginValues> PLUGIN_SETTINGS =
            new RecordKind<>("osmia.plugin-settings", "settings of plugins", PluginValues.getDefaultInstance());

    /** Its keys are the names of the issuers. */
    public static final RecordKind<TrustedIssuer> ISSUERS =
            new RecordKind<>("osmia.issuer", "issuers of tokens for logins", TrustedIssuer.getDefaultInstance());

    /** Its keys are the id of the service, a dot, and the slot. */
    public static final RecordKind<SlotAddresses> SLOT_ADDRESSES =
            new RecordKind<>("osmia.slot-addresses", "addresses that slots keep", SlotAddresses.getDefaultInstance());

    /** Its keys are the local names of the images. */
    public static final RecordKind<PushedImage> PUSHED_IMAGES = new RecordKind<>("osmia.pushed-images",
            "images that were copied to the nodes", PushedImage.getDefaultInstance(), true);

    private static final String SEALED = "sealed";

    public RecordKind(String kind, String description, T empty) {
        this(kind, description, empty, false);
    }

    /** Whether the resource is a record of a {@link #sealed} kind. The id of a client's resource never has its kind. */
    public static boolean isSealed(Resource resource) {
        return resource.getId().startsWith(resource.getKind() + ".")
                && resource.getAnnotations().getLabelsOrDefault(PrivateResources.LABEL, "").equals(SEALED);
    }

    /** The record with this key, or the empty one. */
    public T get(View view, String key) {
        Resource resource = view.get(Table.RESOURCES, id(key));
        if (resource == null) {
            return empty;
        }
        // An Any keeps its unpacked message. The history for watches would hold that of each version that a transaction replaces.
        return read(view instanceof Tx ? resource.getPayload().toBuilder().build() : resource.getPayload());
    }

    /** Clients may change resources, so the payload can be anything. */
    private T read(Any payload) {
        try {
            return payload.unpackSameTypeAs(empty);
        } catch (InvalidProtocolBufferException e) {
            return empty;
        }
    }

    /** The keys that have a record; their objects may have been removed. */
    public List<String> keys(View view) {
        return view.find(Table.RESOURCES, new By.Kind(kind)).stream()
                .flatMap(resource -> key(resource).stream())
                .toList();
    }

    /** As {@link #keys}, in the order of their last writes. */
    public List<String> newestFirst(View view) {
        return view.find(Table.RESOURCES, new By.Kind(kind)).stream()
                .sorted(Comparator.comparingLong((Resource record) -> record.getMeta().getVersion().getIndex())
                        .reversed())
                .flatMap(resource -> key(resource).stream())
                .toList();
    }

    /** The key, if the resource is one of these records. */
    public Optional<String> key(Resource resource) {
        return resource.getKind().equals(kind) && resource.getId().startsWith(id(""))
                ? Optional.of(resource.getId().substring(id("").length()))
                : Optional.empty();
    }

    /** Writes the record, unless it is stored already. */
    public void put(Tx tx, String key, T record) {
        put(tx, key, record, List.of());
    }

    /** For histories: the change that they record, such as a removal, must not fail over a full store or disk. */
    public void putIfRoom(Tx tx, String key, T record) {
        try {
            put(tx, key, record);
        } catch (StoreException e) {
            if (e.reason() != StoreException.Reason.FULL && e.reason() != StoreException.Reason.NO_SPACE) {
                throw e;
            }
        }
    }

    /** @param terms by which {@link #withTerm} finds the record; they have to follow from it */
    public void put(Tx tx, String key, T record, List<String> terms) {
        Annotations.Builder annotations = Annotations.newBuilder().setName(id(key));
        terms.forEach(term -> annotations.addIndicesBuilder().setKey(kind).setVal(term));
        if (sealed) {
            annotations.putLabels(PrivateResources.LABEL, SEALED);
        }
        Any payload = Any.pack(record);
        Resource stored = tx.get(Table.RESOURCES, id(key));
        if (stored == null) {
            register(tx);
            tx.create(Table.RESOURCES, Resource.newBuilder()
                    .setId(id(key))
                    .setAnnotations(annotations)
                    .setKind(kind)
                    .setPayload(payload)
                    .build());
        } else if (!stored.getPayload().equals(payload)
                || !stored.getAnnotations().getIndicesList().equals(annotations.getIndicesList())) {
            tx.update(Table.RESOURCES, stored.toBuilder().setAnnotations(annotations).setPayload(payload).build());
        }
    }

    /** The records that were stored with this term, by key. */
    public SortedMap<String, T> withTerm(View view, String term) {
        return find(view, new By.Custom(kind, term));
    }

    /** The records whose keys begin with the prefix, by key. */
    public SortedMap<String, T> withPrefix(View view, String prefix) {
        return find(view, By.namePrefix(id(prefix)));
    }

    private SortedMap<String, T> find(View view, By query) {
        SortedMap<String, T> found = new TreeMap<>();
        view.find(Table.RESOURCES, query)
                .forEach(resource -> key(resource).ifPresent(key -> found.put(key, read(resource.getPayload()))));
        return found;
    }

    private void register(Tx tx) {
        if (tx.find(Table.EXTENSIONS, By.name(kind)).isEmpty()) {
            tx.create(Table.EXTENSIONS, Extension.newBuilder()
                    .setId(kind)
                    .setAnnotations(Annotations.newBuilder().setName(kind))
                    .setDescription(description)
                    .build());
        }
    }

    public void remove(Tx tx, String key) {
        if (tx.get(Table.RESOURCES, id(key)) != null) {
            tx.delete(Table.RESOURCES, id(key));
        }
    }

    private String id(String key) {
        return kind + "." + key;
    }
}
