/**
 * A small HTTP client for the store and for webhooks, with the proxy settings of the environment. Read first: {@link
 * Http}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.http;
