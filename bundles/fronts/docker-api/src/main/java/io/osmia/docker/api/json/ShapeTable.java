package io.osmia.docker.api.json;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.osmia.docker.api.json.Member.Path;
import io.osmia.docker.api.json.Member.Zero;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes shapes from the lines of {@code shapes.txt}, which describes its own notation. Thread-safe. */
final class ShapeTable {

    private static final Pattern MEMBER = Pattern.compile("(?<key>\\w+|\\.\\.\\.)=?(?<path>[\\w.]*)"
            + "(?:(?<relation>[:^])(?<shape>\\w+))?(?<zero>[!?]?)(?<recurs>\\*?)(?:@(?<since>\\d+))?(?:#(?<constant>.+))?");
    private static final Map<String, List<String>> LINES = lines();
    private static final Map<Descriptor, Shape> SHAPES = new ConcurrentHashMap<>();

    private ShapeTable() {}

    /** The shape that is named as the type of this message. */
    static Shape of(Message message) {
        return SHAPES.computeIfAbsent(message.getDescriptorForType(),
                type -> shape(type.getName(), message.getDefaultInstanceForType()));
    }

    private static Shape shape(String name, Message prototype) {
        List<String> words = Objects.requireNonNull(LINES.get(name), () -> "shapes.txt has no line for " + name);
        return new Shape(prototype, words.stream().map(word -> member(word, prototype)).toList());
    }

    private static Member member(String word, Message owner) {
        Matcher parts = MEMBER.matcher(word);
        if (!parts.matches()) {
            throw new IllegalStateException("shapes.txt has the invalid member " + word);
        }
        String key = parts.group("key");
        String shape = Objects.requireNonNullElse(parts.group("shape"), "");
        if (parts.group("constant") != null) {
            return new Member.Constant(key, parts.group("constant"));
        }
        if ("^".equals(parts.group("relation"))) {
            Path path = path(parts.group("path"), owner);
            return key.equals("...")
                    ? new Member.Inline(path, shape(shape, owner))
                    : new Member.Group(key, path, shape(shape, owner));
        }
        Path path = path(parts.group("path").isEmpty() ? key : parts.group("path"), owner);
        Codec codec = shape.equals("text")
                ? Scalars.TEXT_BYTES
                : Scalars.of(path.last()).orElseGet(() -> nested(shape, path, owner));
        if (key.equals("...")) {
            return new Member.Inline(path, (Shape) codec);
        }
        Zero zero = switch (parts.group("zero")) {
            case "!" -> Zero.WRITTEN;
            case "?" -> Zero.ABSENT;
            default -> Zero.USUAL;
        };
        return new Member.Field(key, path, parts.group("recurs").isEmpty() ? codec : new ListWriter.Recurring(codec),
                zero,
                Integer.parseInt(Objects.requireNonNullElse(parts.group("since"), "0")));
    }

    private static Shape nested(String name, Path path, Message owner) {
        Message prototype = path.parent(owner).newBuilderForType().newBuilderForField(path.last()).build();
        if (path.last().isMapField()) {
            return new Shape(prototype, List.of()); // all maps have strings, which need no codec
        }
        return shape(name.isEmpty() ? prototype.getDescriptorForType().getName() : name, prototype);
    }

    private static Path path(String text, Message owner) {
        List<FieldDescriptor> fields = new ArrayList<>();
        for (String name : text.isEmpty() ? new String[0] : text.split("\\.", -1)) {
            Descriptor type = fields.isEmpty() ? owner.getDescriptorForType() : fields.getLast().getMessageType();
            fields.add(type.getFields().stream()
                    .filter(field -> field.getName().replace("_", "").equalsIgnoreCase(name.replace("_", "")))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException(type.getName() + " has no field " + name)));
        }
        return new Path(List.copyOf(fields));
    }

    private static Map<String, List<String>> lines() {
        try (InputStream table = Objects.requireNonNull(ShapeTable.class.getResourceAsStream("shapes.txt"))) {
            return new String(table.readAllBytes(), StandardCharsets.UTF_8).replaceAll("\\R +", " ").lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .map(line -> List.of(line.split(":? |:$")))
                    .collect(Collectors.toMap(List::getFirst, words -> words.subList(1, words.size())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
