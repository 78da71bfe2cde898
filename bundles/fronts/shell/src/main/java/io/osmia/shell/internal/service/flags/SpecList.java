package io.osmia.shell.internal.service.flags;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** A list in the spec of a service, with the flags that replace it, add entries and remove entries. */
final class SpecList<T> {

    /** Parses all values of one flag. */
    interface Parser<T> {
        List<T> parse(List<String> words, NodeConnection session);
    }

    interface Writer<T> {
        /** @param given the entries that the user has named */
        void write(ServiceSpec.Builder spec, List<T> all, List<T> given);
    }

    interface Remover<T> {
        /** Returns whether the word has named any entry. */
        boolean remove(List<T> entries, String word, NodeConnection session);
    }

    private final String heading;
    private final String noun;
    private final Function<ServiceSpec.Builder, List<T>> reader;
    private final Writer<T> writer;
    private final Function<T, String> key;
    private final Map<OptionSpec, Parser<T>> setFlags = new LinkedHashMap<>();
    private final Map<OptionSpec, Parser<T>> addFlags = new LinkedHashMap<>();
    private final Map<OptionSpec, Remover<T>> removeFlags = new LinkedHashMap<>();
    private BinaryOperator<List<T>> replacement = (_, given) -> given;
    private boolean removesFirst;
    private boolean clearable;

    /** @param key an added entry replaces the entry with the same key */
    SpecList(String heading, String noun, Function<T, String> key, Function<ServiceSpec.Builder, List<T>> reader,
            Writer<T> writer) {
        this.heading = heading;
        this.noun = noun;
        this.key = key;
        this.reader = reader;
        this.writer = writer;
    }

    /**
     * Declares one way to write entries.
     *
     * @param set the names of the flag that replaces the list, with blanks between them
     * @param add the names of the flag that adds entries; may be empty
     */
    SpecList<T> flags(String set, String add, String syntax, Parser<T> parser, String... help) {
        setFlags.put(option(set, syntax, help), parser);
        if (!add.isEmpty()) {
            addFlags.put(option(add, syntax, "Add or change one " + noun + ". Repeatable."), parser);
        }
        return this;
    }

    /** Declares the flag that removes an entry by its key. */
    SpecList<T> remove(String names, String syntax) {
        return remove(names, syntax, (entries, word, _) -> entries.removeIf(entry -> key.apply(entry).equals(word)));
    }

    SpecList<T> remove(String names, String syntax, Remover<T> remover) {
        removeFlags.put(option(names, syntax, "Remove one " + noun + ". Repeatable."), remover);
        return this;
    }

    /** Removals apply before additions, so that one update can put a new entry in the place of an old one. */
    SpecList<T> removeFirst(String names, String syntax, Remover<T> remover) {
        removesFirst = true;
        return remove(names, syntax, remover);
    }

    /** An empty value clears the list. */
    SpecList<T> clearable() {
        clearable = true;
        return this;
    }

    /** Of several given entries with one key, the last counts. */
    SpecList<T> unique() {
        replacement = (_, given) -> added(List.of(), given);
        return this;
    }

    /** @param stays whether a stored entry outlasts the replacement of the list by the given ones */
    SpecList<T> keeping(BiPredicate<T, List<T>> stays) {
        replacement = (stored, given) -> Stream
                .concat(stored.stream().filter(entry -> stays.test(entry, given)), given.stream()).toList();
        return this;
    }

    /** The type Path keeps a command with a file in the process of the user, who may not read the files of the node. */
    private OptionSpec option(String names, String syntax, String... help) {
        return OptionSpec.builder(names.split(" ")).userObject(heading).paramLabel(syntax).description(help)
                .type(List.class).auxiliaryTypes(syntax.equals("FILE") ? Path.class : String.class).arity("1").build();
    }

    /** @param update whether the command changes a stored spec, and so can add and remove entries */
    void addTo(CommandSpec command, boolean update) {
        setFlags.keySet().forEach(command::addOption);
        if (update) {
            addFlags.keySet().forEach(command::addOption);
            removeFlags.keySet().forEach(command::addOption);
        }
    }

    void replace(ServiceSpec.Builder spec, NodeConnection session) {
        if (isGiven(setFlags)) {
            List<T> given = parse(setFlags, clearable ? EntryText::nonEmpty : UnaryOperator.identity(), session);
            writer.write(spec, replacement.apply(reader.apply(spec), given), given);
        }
    }

    void edit(ServiceSpec.Builder spec, NodeConnection session) {
        if (isGiven(addFlags) || isGiven(removeFlags)) {
            List<T> stored = reader.apply(spec);
            List<T> given = parse(addFlags, UnaryOperator.identity(), session);
            writer.write(spec,
                    removesFirst ? added(removed(stored, session), given) : removed(added(stored, given), session),
                    given);
        }
    }

    private List<T> added(List<T> before, List<T> given) {
        List<T> entries = new ArrayList<>(before);
        Map<String, Integer> places = new HashMap<>();
        for (int i = 0; i < before.size(); i++) {
            places.putIfAbsent(key.apply(before.get(i)), i);
        }
        for (T entry : given) {
            Integer at = places.putIfAbsent(key.apply(entry), entries.size());
            if (at == null) {
                entries.add(entry);
            } else {
                entries.set(at, entry);
            }
        }
        return entries;
    }

    private List<T> removed(List<T> before, NodeConnection session) {
        List<T> entries = new ArrayList<>(before);
        removeFlags.forEach((flag, remover) -> words(flag).forEach(word -> {
            if (!remover.remove(entries, word, session)) {
                throw Failure.refused("there is no " + noun + " " + word + " to remove");
            }
        }));
        return entries;
    }

    private List<T> parse(Map<OptionSpec, Parser<T>> flags, UnaryOperator<List<String>> filter,
            NodeConnection session) {
        List<T> entries = new ArrayList<>();
        flags.forEach((flag, parser) -> entries.addAll(parser.parse(filter.apply(words(flag)), session)));
        return entries;
    }

    private static boolean isGiven(Map<OptionSpec, ?> flags) {
        return flags.keySet().stream().anyMatch(flag -> !words(flag).isEmpty());
    }

    private static List<String> words(OptionSpec flag) {
        return flag.<Object>getValue() instanceof List<?> values ? values.stream().map(String::valueOf).toList()
                : List.of();
    }
}
