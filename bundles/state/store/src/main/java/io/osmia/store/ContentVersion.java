package io.osmia.store;

import com.google.protobuf.UInt32Value;
import io.osmia.model.FeatureLevel;

/** The {@link FeatureLevel} of the release in whose forms the store has its objects (rule 8.9.6). */
public final class ContentVersion {

    /** The version of a store without the record: it can have the forms of any release up to 1.3.0. */
    private static final int UNRECORDED = 8;

    private static final RecordKind<UInt32Value> RECORD =
            new RecordKind<>("osmia.content-version", "version of the stored objects", UInt32Value.of(UNRECORDED),
                    true);
    private static final String KEY = "store";

    private ContentVersion() {}

    public static int of(View view) {
        return RECORD.get(view, KEY).getValue();
    }

    /** Records that all migrations of this release have run, and returns the new version. */
    public static int raise(Tx tx) {
        RECORD.put(tx, KEY, UInt32Value.of(FeatureLevel.CURRENT));
        return FeatureLevel.CURRENT;
    }
}
