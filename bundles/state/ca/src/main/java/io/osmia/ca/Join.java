package io.osmia.ca;

import io.osmia.ca.internal.client.CaClient;
import io.osmia.ca.internal.client.JoiningNode;
import io.osmia.model.PastedText;
import io.osmia.roles.Clock;
import io.osmia.roles.Remotes;
import java.security.SecureRandom;
import java.util.Optional;

/**
 * The cluster that a new node is to join.
 *
 * @param address host:port of a manager
 * @param token join token (rule 7.4); without a token the node trusts the first root that the manager presents, and the
 *     manager decides about the acceptance
 * @param availability active, pause or drain
 */
public record Join(String address, Optional<String> token, String availability) {

    /** Removes white space, since the manager compares the token character by character. */
    public Join {
        token = token.map(PastedText::plain);
    }

    /**
     * Whether address and token both belong to another cluster than this root. May block for a minute.
     *
     * @param remotes an empty list, for the address
     * @throws CaException if the token has another root, and the manager does not confirm it
     */
    public boolean leadsAwayFrom(byte[] rootPem, Remotes remotes, Clock clock) {
        return new JoiningNode(this, remotes, clock, new CaClient(CaClient.REAL_TIME, new SecureRandom()))
                .leadsAwayFrom(RootCa.trusting(rootPem));
    }
}
