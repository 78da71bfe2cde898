package io.osmia.roles;

import javax.crypto.SecretKey;

/** The AES-256 key of this node's task journal. It is in the key file, encrypted with the unlock key if there is one. */
public interface JournalKey {

    SecretKey get();
}
