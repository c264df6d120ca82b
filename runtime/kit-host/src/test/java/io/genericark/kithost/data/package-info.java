@org.jspecify.annotations.NullMarked
package io.genericark.kithost.data;
