package io.osmia.ca;

import io.osmia.model.PastedText;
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

}
