package io.osmia.model;

import io.osmia.wire.swarmkit.GenericResource;
import io.osmia.wire.swarmkit.Resources;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Parses and formats generic resources, such as GPUs. Each kind has either a count or a list of names. */
public final class GenericResources {

    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d+");

    private GenericResources() {}

    /** {@code gpu=2, nic=eth1}; empty if there are none. */
    public static String text(Resources resources) {
        return resources.getGenericList().stream().map(GenericResources::text).collect(Collectors.joining(", "));
    }

    private static String text(GenericResource resource) {
        return resource.hasNamedResourceSpec()
                ? resource.getNamedResourceSpec().getKind() + "="
                        + resource.getNamedResourceSpec().getValue()
                : resource.getDiscreteResourceSpec().getKind() + "="
                        + resource.getDiscreteResourceSpec().getValue();
    }

    /**
     * Parses {@code gpu=2,nic=eth1,nic=eth2}.
     *
     * @throws IllegalArgumentException when a kind has neither one number nor different names
     */
    public static List<GenericResource> parse(String text) {
        Map<String, List<String>> kinds = new LinkedHashMap<>();
        for (String term : text.isBlank() ? new String[0] : text.split(",", -1)) {
            String kind = term.substring(0, Math.max(0, term.indexOf('='))).strip();
            String value = term.substring(term.indexOf('=') + 1).strip();
            if (kind.isEmpty() || value.isEmpty()) {
                throw new IllegalArgumentException("'" + term.strip() + "' is not KIND=NUMBER or KIND=NAME");
            }
            kinds.computeIfAbsent(kind, first -> new ArrayList<>()).add(value);
        }
        List<GenericResource> resources = new ArrayList<>();
        kinds.forEach((kind, values) -> resources.addAll(of(kind, values)));
        return resources;
    }

    private static List<GenericResource> of(String kind, List<String> values) {
        if (values.size() == 1 && NUMBER.matcher(values.getFirst()).matches()) {
            return List.of(number(kind, values.getFirst()));
        }
        if (values.stream().anyMatch(value -> NUMBER.matcher(value).matches())) {
            throw new IllegalArgumentException(kind + " takes one number or several names, not " + values);
        }
        if (values.stream().distinct().count() < values.size()) {
            throw new IllegalArgumentException(kind + " has a name twice: " + values);
        }
        return values.stream().map(value -> named(kind, value)).toList();
    }

    private static GenericResource number(String kind, String digits) {
        long number = Long.parseLong(digits);
        if (number < 0) {
            throw new IllegalArgumentException(kind + " needs a count of 0 or more, not " + number);
        }
        GenericResource.Builder resource = GenericResource.newBuilder();
        resource.getDiscreteResourceSpecBuilder().setKind(kind).setValue(number);
        return resource.build();
    }

    private static GenericResource named(String kind, String name) {
        GenericResource.Builder resource = GenericResource.newBuilder();
        resource.getNamedResourceSpecBuilder().setKind(kind).setValue(name);
        return resource.build();
    }
}
