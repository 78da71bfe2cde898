package io.osmia.model;

import com.google.protobuf.InvalidProtocolBufferException;
import io.osmia.wire.osmia.DataClaim;
import io.osmia.wire.swarmkit.Task;
import java.util.Base64;

/** The label in which a task carries its {@link DataClaim} to its node. */
public final class DataClaims {

    private static final String LABEL = "osmia.data";

    private DataClaims() {}

    /** Empty for a task without local data, and for one that was placed before its data had a record. */
    public static DataClaim of(Task task) {
        String label = task.getAnnotations().getLabelsOrDefault(LABEL, "");
        try {
            return label.isEmpty() ? DataClaim.getDefaultInstance()
                    : DataClaim.parseFrom(Base64.getDecoder().decode(label));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            return DataClaim.getDefaultInstance();
        }
    }

    public static Task with(Task task, DataClaim claim) {
        Task.Builder labelled = task.toBuilder();
        labelled.getAnnotationsBuilder().putLabels(LABEL, Base64.getEncoder().encodeToString(claim.toByteArray()));
        return labelled.build();
    }
}
