package io.osmia.store;

import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;

/**
 * One transaction. It sees the latest state, including pending transactions, and its own changes. Valid only within its
 * body and on its thread. A body has to be short, does no I/O, and has no side effects except through this object.
 */
public interface Tx extends View {

    /**
     * Wall clock time of this transaction, which is also stored in the meta of its objects (1.1.3). Use it for all time
     * stamps that the transaction stores: the clock of the control loops is monotonic and does not show the time of
     * day.
     */
    Timestamp now();

    /**
     * Creates an object; the store sets its meta (1.1.3).
     *
     * @return the object as it will be stored
     * @throws StoreException EXISTS, NAME_CONFLICT, NO_KIND, FULL
     */
    <T extends Message> T create(Table<T> table, T object);

    /**
     * Replaces an object.
     *
     * @param object its meta.version has to match the stored object (1.1.5)
     * @return the object as it will be stored
     * @throws StoreException NOT_EXIST, OUT_OF_SEQUENCE, NAME_CONFLICT, EXTENSION_IMMUTABLE, FULL
     */
    <T extends Message> T update(Table<T> table, T object);

    /**
     * Removes an object.
     *
     * @throws StoreException NOT_EXIST, EXTENSION_IN_USE
     */
    <T extends Message> void delete(Table<T> table, String id);
}
