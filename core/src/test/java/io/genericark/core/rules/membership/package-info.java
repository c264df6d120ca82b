@org.jspecify.annotations.NullMarked
package io.genericark.core.rules.membership;
