/**
 * Secrets: their files, the parameters that name them, and how text is masked. Read first: {@link SecretFiles}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.kitclient.secrets;
