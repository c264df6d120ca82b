/**
 * The cluster keys, and the certificates issued with them. Read {@link io.genericark.keys.ClusterKeys} first.
 *
 * <p>Heartbeats are sealed with a key itself. For TLS, each node makes a key pair and a self-signed certificate at its start; the
 * certificate's subject is an HMAC over the public key under a key derived from the cluster key. There is no certificate authority, no
 * certificate file and no expiry date to manage. {@link io.genericark.keys.Envelope} seals what nodes keep in a shared place. Independent of consensus and heartbeats.
 */
@NullMarked
package io.genericark.keys;

import org.jspecify.annotations.NullMarked;
