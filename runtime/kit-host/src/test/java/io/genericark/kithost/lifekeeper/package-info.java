/** LifeKeeper's scripts without a kit-host around them. */
@org.jspecify.annotations.NullMarked
package io.genericark.kithost.lifekeeper;
