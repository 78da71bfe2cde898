package io.osmia.model;

import io.osmia.wire.osmia.DataMark;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalData.Evidence;

/**
 * A volume or folder as its node finds it, and the node's decisions about it (rule 4.9.7).
 *
 * @param mark the default instance if it has none
 */
public record DataCopy(boolean exists, boolean empty, DataMark mark) {

    public static final DataCopy ABSENT = new DataCopy(false, true, DataMark.getDefaultInstance());

    /** The record is older than the machine after a restore of the cluster. */
    public boolean isOutdated(LocalData record) {
        return mark.getFormer() && mark.getGeneration() >= record.getGeneration();
    }

    /** Whether it was deleted, created anew, or emptied while no task ran. */
    public boolean isMissing(LocalData record) {
        boolean hadFiles = isMarked() ? mark.getFilled() && mark.getGeneration() >= record.getGeneration()
                : record.getEvidence() == Evidence.MARKED;
        return record.getEvidence() != Evidence.NOTHING && (!exists || (empty && hadFiles));
    }

    /** Whether a task has started without the files, and nobody has released or restored them since. */
    public static boolean showsLoss(DataMark mark, LocalData record) {
        return mark.getLost() && mark.getGeneration() >= record.getSettled();
    }

    /** Whether it has neither files nor a mark. */
    public boolean isBlank() {
        return empty && !isMarked();
    }

    private boolean isMarked() {
        return !mark.getId().isEmpty();
    }

    /** The mark when a task starts. */
    public DataMark started(LocalData record, boolean lost) {
        DataMark kept = mark.getId().equals(record.getId()) && mark.getGeneration() >= record.getGeneration() ? mark
                : markOf(record);
        return kept.toBuilder().setFilled(!empty).setLost(lost || kept.getLost()).build();
    }

    /** The mark when a task has ended. It may have deleted all its files, such as a socket. */
    public DataMark ended() {
        return isMarked() ? mark.toBuilder().setFilled(!empty).build() : mark;
    }

    /** The mark after the leader has sent its record. An empty copy stays unmarked, since a mark would hide the loss. */
    public DataMark told(LocalData record) {
        if (record.getState() == LocalData.State.LOST) {
            return mark; // other files must not pass for the lost ones
        }
        boolean newer = record.getGeneration() > mark.getGeneration();
        return (isMarked() ? newer : !empty) ? markOf(record) : mark;
    }

    private DataMark markOf(LocalData record) {
        return DataMark.newBuilder().setId(record.getId()).setGeneration(record.getGeneration())
                .setFormer(record.getFormer())
                .setLost(mark.getId().equals(record.getId()) && showsLoss(mark, record)).setFilled(!empty).build();
    }
}
