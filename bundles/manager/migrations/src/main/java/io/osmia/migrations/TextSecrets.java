package io.osmia.migrations;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.osmia.settings.BackupSettings;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Rewrites the secrets that managers read as text, so that they keep their values: the variables and credentials of git stacks, and
 * the variables of restic. Release 1.3.0 guessed their encoding, and read the variables of a stack as the release that had added it.
 */
final class TextSecrets {

    /** A byte order mark, UTF-16 or UTF-32, read as UTF-8. Releases up to 1.2.0 have refused these. */
    private static final Pattern REFUSED_START = Pattern.compile("(?s)\\uFEFF|.{0,3}\\x00");

    /**
     * A setting that names a secret.
     *
     * @param wanted the data from which this release reads the former values
     * @param pointTo stores the name of the secret that has those data
     */
    private record Reader(Secret secret, ByteString wanted, BiConsumer<Tx, String> pointTo) {

        boolean needsOtherData() {
            return !wanted.equals(secret.getSpec().getData());
        }
    }

    private TextSecrets() {}

    static List<Edit> edits(View view) {
        List<Reader> readers = readers(view);
        List<Edit> edits = new ArrayList<>();
        for (Reader reader : readers) {
            if (reader.needsOtherData()) {
                edits.add(rewrite(view, reader, readers));
            }
        }
        // Each other stack is marked by the transaction that rewrites its variables.
        for (GitRecord stack : GitRecord.all(view)) {
            if (stack.part("source").has("stack") && !isMarked(stack)
                    && variables(view, stack).filter(Reader::needsOtherData).isEmpty()) {
                edits.add(Edit.of("conversion of git stack", stack.id(), tx -> stack.update(tx, TextSecrets::mark)));
            }
        }
        return edits;
    }

    private static Edit rewrite(View view, Reader reader, List<Reader> all) {
        String id = reader.secret.getId();
        boolean isShared = SecretRewrites.hasOtherUses(view, reader.secret)
                || all.stream()
                        .anyMatch(other -> other.secret.getId().equals(id) && !other.wanted.equals(reader.wanted));
        return Edit.of("conversion of secret", id,
                tx -> reader.pointTo.accept(tx, isShared ? SecretRewrites.copy(tx, reader.secret, reader.wanted)
                        : SecretRewrites.replace(tx, reader.secret, reader.wanted)));
    }

    private static List<Reader> readers(View view) {
        List<Reader> readers = new ArrayList<>();
        view.find(Table.CLUSTERS, By.ALL).forEach(cluster -> restic(view, cluster).ifPresent(readers::add));
        for (GitRecord stack : GitRecord.all(view)) {
            credentials(view, stack).ifPresent(readers::add);
            variables(view, stack).ifPresent(readers::add);
        }
        return readers;
    }

    private static Optional<Reader> restic(View view, Cluster cluster) {
        String name = cluster.getSpec().getAnnotations().getLabelsOrDefault(BackupSettings.RESTIC, "");
        return reader(view, name, GuessedText::of, (tx, next) -> {
            if (!next.equalsIgnoreCase(name) && tx.get(Table.CLUSTERS, cluster.getId()) instanceof Cluster stored) {
                Cluster.Builder changed = stored.toBuilder();
                changed.getSpecBuilder().getAnnotationsBuilder().putLabels(BackupSettings.RESTIC, next);
                tx.update(Table.CLUSTERS, changed.build());
            }
        });
    }

    private static Optional<Reader> credentials(View view, GitRecord stack) {
        return reader(view, GitRecord.text(stack.part("source", "remote"), "secret"), GuessedText::of,
                (tx, next) -> stack.update(tx, stored -> stored.part("source", "remote").addProperty("secret", next)));
    }

    private static Optional<Reader> variables(View view, GitRecord stack) {
        return reader(view, GitRecord.text(stack.part("source"), "variables"), data -> asDotEnv(stack, data),
                (tx, next) -> stack.update(tx, stored -> {
                    stored.part("source").addProperty("variables", next);
                    mark(stored);
                }));
    }

    /** @param reading gives the text with the former values; empty if the data were unreadable */
    private static Optional<Reader> reader(View view, String name, Function<ByteString, Optional<String>> reading,
            BiConsumer<Tx, String> pointTo) {
        List<Secret> named = name.isEmpty() ? List.of() : view.find(Table.SECRETS, By.name(name));
        return named.stream().filter(secret -> !secret.getInternal()).findFirst().map(secret -> {
            ByteString data = secret.getSpec().getData();
            ByteString wanted = reading.apply(data).filter(text -> !GuessedText.isUnambiguous(data, text))
                    .map(text -> ByteString.copyFromUtf8(text + "\n")).orElse(data);
            return new Reader(secret, wanted, pointTo);
        });
    }

    /** Releases up to 1.2.0 read a Latin-1 letter as U+FFFD, and a database may have been created with such a password. */
    private static Optional<String> asDotEnv(GitRecord stack, ByteString data) {
        if (isMarked(stack)) {
            return GuessedText.of(data);
        }
        String utf8 = data.toStringUtf8();
        Optional<String> text = REFUSED_START.matcher(utf8).lookingAt() ? GuessedText.of(data) : Optional.of(utf8);
        return isSet(stack, "dotEnv") ? text : text.map(LiteralVariables::asDotEnv);
    }

    /** Release 1.3.0 sets this field only together with {@code dotEnv}, and keeps both. So it also marks a converted stack. */
    private static boolean isMarked(GitRecord stack) {
        return isSet(stack, "anyEncoding");
    }

    /** {@code dotEnv} stays false for a stack with variables, since they would appear in each service with {@code env_file: .env}. */
    private static void mark(GitRecord stack) {
        JsonObject source = stack.part("source");
        source.addProperty("anyEncoding", true);
        if (GitRecord.text(source, "variables").isEmpty()) {
            source.addProperty("dotEnv", true);
        }
    }

    private static boolean isSet(GitRecord stack, String flag) {
        return GitRecord.text(stack.part("source"), flag).equals("true");
    }
}
