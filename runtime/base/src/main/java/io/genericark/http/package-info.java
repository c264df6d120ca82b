/**
 * A small HTTP client for the store and for webhooks, with the proxy settings of the environment. Read first: {@link
 * Http}. The AWS clients share its {@link Connections}, and mail its choice of {@link Addresses}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.http;
