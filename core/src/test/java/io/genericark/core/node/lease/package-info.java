@org.jspecify.annotations.NullMarked
package io.genericark.core.node.lease;
