package io.osmia.control.internal.watch;

import com.google.protobuf.Message;
import io.osmia.control.Refusal;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Table;
import io.osmia.store.machine.StoreMachine;
import io.osmia.wire.swarmkit.SelectBy;
import io.osmia.wire.swarmkit.SelectBy.ByCase;
import io.osmia.wire.swarmkit.SelectByCustom;
import io.osmia.wire.swarmkit.WatchRequest.WatchEntry;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/** Selects the changes that match an entry of a watch request (rules 9.2.4 and 9.2.5). */
final class WatchFilter {

    private static final int ALL_ACTIONS = 7;

    private final List<Predicate<Change<?>>> entries;

    private WatchFilter(List<Predicate<Change<?>>> entries) {
        this.entries = entries;
    }

    /**
     * @param entries an empty list selects all changes
     * @throws io.osmia.control.RefusedException for an entry that can never match
     */
    static WatchFilter of(List<WatchEntry> entries) {
        return new WatchFilter(entries.stream().map(WatchFilter::entry).toList());
    }

    boolean has(Change<?> change) {
        return entries.isEmpty() || entries.stream().anyMatch(entry -> entry.test(change));
    }

    private static Predicate<Change<?>> entry(WatchEntry entry) {
        String kind = entry.getKind();
        if (kind.isEmpty()) {
            throw Refusal.invalid("no kind of object specified").exception();
        }
        int actions = entry.getActionValue();
        if (actions <= 0 || actions > ALL_ACTIONS) {
            throw Refusal.invalid("unrecognized action").exception();
        }
        for (Table<?> table : Table.ALL) {
            if (table.kind().equals(kind)) {
                return entry(table, actions, object -> true, entry, EnumSet.noneOf(ByCase.class));
            }
        }
        // Any other kind is that of an extension.
        return entry(Table.RESOURCES, actions, StoreMachine.matcher(Table.RESOURCES, new By.Kind(kind)), entry,
                EnumSet.of(ByCase.KIND));
    }

    /** @param given the filters that the entry already has */
    private static <T extends Message> Predicate<Change<?>> entry(
            Table<T> table, int actions, Predicate<T> ofKind, WatchEntry entry, Set<ByCase> given) {
        Predicate<T> objects = ofKind;
        for (SelectBy filter : entry.getFiltersList()) {
            if (!given.add(group(filter.getByCase()))) {
                throw conflict("there are several for " + name(group(filter.getByCase())));
            }
            objects = objects.and(test(table, filter));
        }
        Predicate<T> wanted = objects;
        return change -> change.table() == table
                && (actions & Actions.of(change.kind()).getNumber()) != 0
                && wanted.test(table.type().cast(change.object()));
    }

    /** The group of a filter; an entry may have one filter of each group. */
    private static ByCase group(ByCase filter) {
        return switch (filter) {
            case ID_PREFIX -> ByCase.ID;
            case NAME_PREFIX -> ByCase.NAME;
            case CUSTOM_PREFIX -> ByCase.CUSTOM;
            case SLOT -> ByCase.SERVICE_ID;
            default -> filter;
        };
    }

    private static <T extends Message> Predicate<T> test(Table<T> table, SelectBy filter) {
        if (filter.getByCase() == ByCase.ID) {
            return object -> table.id(object).equals(filter.getId());
        }
        try {
            return StoreMachine.matcher(table, selector(filter));
        } catch (IllegalArgumentException e) { // no such index, or a value of a newer protocol
            throw conflict("no " + table.kind() + " has such a " + name(filter.getByCase()));
        }
    }

    private static By selector(SelectBy filter) {
        return switch (filter.getByCase()) {
            case ID_PREFIX -> By.idPrefix(filter.getIdPrefix());
            case NAME -> By.name(filter.getName());
            case NAME_PREFIX -> By.namePrefix(filter.getNamePrefix());
            case CUSTOM -> custom(filter.getCustom());
            case CUSTOM_PREFIX -> customPrefix(filter.getCustomPrefix());
            case SERVICE_ID -> By.service(filter.getServiceId());
            case NODE_ID -> By.node(filter.getNodeId());
            case SLOT -> By.slot(filter.getSlot().getServiceId(), filter.getSlot().getSlot());
            case DESIRED_STATE -> By.desired(filter.getDesiredState());
            case ROLE -> new By.Role(filter.getRole());
            case MEMBERSHIP -> new By.Membership(filter.getMembership());
            case REFERENCED_NETWORK_ID -> By.network(filter.getReferencedNetworkId());
            case REFERENCED_SECRET_ID -> By.secret(filter.getReferencedSecretId());
            case REFERENCED_CONFIG_ID -> By.config(filter.getReferencedConfigId());
            case KIND -> new By.Kind(filter.getKind());
            case ID, BY_NOT_SET -> throw Refusal.invalid("unrecognized filter").exception();
        };
    }

    private static By custom(SelectByCustom custom) {
        return new By.Custom(custom.getIndex(), custom.getValue());
    }

    private static By customPrefix(SelectByCustom custom) {
        return new By.CustomPrefix(custom.getIndex(), custom.getValue());
    }

    private static RuntimeException conflict(String how) {
        return Refusal.invalid("conflicting filters specified: " + how).exception();
    }

    private static String name(ByCase filter) {
        return filter.name().toLowerCase(Locale.ROOT);
    }
}
