package io.osmia.network;

/**
 * A missing requirement or a blocking rule on a machine.
 *
 * @param subject one word, such as {@code firewall}
 * @param remedy a command or a short instruction that fixes the problem
 * @param closedToNodes whether it is a port that other nodes need, and that the firewall refuses
 */
public record Finding(String subject, String text, String remedy, boolean closedToNodes) {

    public Finding(String subject, String text, String remedy) {
        this(subject, text, remedy, false);
    }

    @Override
    public String toString() {
        return text + "; to fix: " + remedy;
    }
}
