package io.osmia.network;

/**
 * A missing requirement or a blocking rule on a machine.
 *
 * @param subject one word, such as {@code firewall}
 * @param remedy a command or a short instruction that fixes the problem
 */
public record Finding(String subject, String text, String remedy) {

    @Override
    public String toString() {
        return text + "; to fix: " + remedy;
    }
}
