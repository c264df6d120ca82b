@org.jspecify.annotations.NullMarked
package io.genericark.alert;
