package io.osmia.checks;

/**
 * The result of a check that failed.
 *
 * @param summary one line for operators
 * @param example the input that shows it, for the author of the plugin; empty if there is none
 */
public record Flaw(String summary, String example) {

    @Override
    public String toString() {
        return example.isEmpty() ? summary : summary + " " + example;
    }
}
