package io.osmia.network;

/**
 * Something that a machine lacks or blocks.
 *
 * @param subject one word, such as {@code firewall}
 * @param remedy a command or a short instruction that mends it
 */
public record Finding(String subject, String text, String remedy) {

    @Override
    public String toString() {
        return text + "; to mend: " + remedy;
    }
}
