package io.osmia.node.internal;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;

/**
 * One setting of a component, as the component declares it.
 *
 * @param key name of the setting
 * @param type name of the OSGi metatype type: String, Boolean, Integer, ...
 * @param several whether it takes several values, separated by commas
 * @param options the allowed values; empty when any value is allowed
 * @param least smallest allowed number
 * @param most greatest allowed number
 * @param fallback the default, as text
 */
record DeclaredSetting(String key, String type, boolean several, List<String> options, long least, long most,
        String description, String fallback) {

    static final String BOOLEAN = "Boolean";

    /**
     * Converts the text to the declared type.
     *
     * @throws IllegalArgumentException with the violated requirement
     */
    Object value(String text) {
        if (several) {
            return Arrays.stream(SettingText.unquoted(text).split(",")).map(SettingText::unquoted)
                    .filter(one -> !one.isEmpty())
                    .toArray(String[]::new);
        }
        return switch (type) {
            case BOOLEAN ->
                SettingText.bool(text).orElseThrow(() -> new IllegalArgumentException("must be true or false"));
            case "Long" -> number(text, Long.MAX_VALUE);
            case "Double", "Float" -> decimal(text);
            case "Integer", "Short", "Byte" -> Math.toIntExact(number(text, Integer.MAX_VALUE));
            default -> options.isEmpty() ? text : option(SettingText.word(text));
        };
    }

    private long number(String text, long greatest) {
        boolean bytes = key.endsWith("bytes");
        OptionalLong number = bytes ? SettingText.bytes(text) : SettingText.whole(text);
        if (number.isEmpty() || number.getAsLong() < least || number.getAsLong() > Math.min(most, greatest)) {
            throw new IllegalArgumentException(
                    "must be a whole number" + (bytes ? " of bytes such as 67108864 or 64M" : "")
                            + (least > Long.MIN_VALUE ? ", " + least + " or more" : "")
                            + (most < Long.MAX_VALUE ? ", at most " + most : ""));
        }
        return number.getAsLong();
    }

    private static double decimal(String text) {
        try {
            return new BigDecimal(SettingText.word(text)).doubleValue();
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("must be a number such as 0.5", e);
        }
    }

    private String option(String word) {
        return options.stream()
                .filter(word::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("must be one of " + String.join(", ", options)));
    }

    /**
     * Whether the text contains something that looks like a comment or quotes, although all of it becomes the value.
     */
    boolean isDoubtful(String text) {
        return type.equals("String") && options.isEmpty()
                && (several ? SettingText.hasComment(text) : !SettingText.word(text).equals(text));
    }
}
