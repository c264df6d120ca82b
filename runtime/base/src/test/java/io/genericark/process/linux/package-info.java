@org.jspecify.annotations.NullMarked
package io.genericark.process.linux;
