package io.osmia.ca.internal;

/** The content of a certificate directory: one consistent set. The identity uses the key of the key file. */
public record CertificateSet(Identity identity, NodeKey key) {}
