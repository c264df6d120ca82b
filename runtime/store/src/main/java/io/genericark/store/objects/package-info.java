/**
 * From the configured text to the shared object.
 *
 * <ul>
 *   <li>{@link io.genericark.store.objects.SharedObjects}: opens the object. Read this first.
 *   <li>{@link io.genericark.store.objects.StoreAddress}: the configured text, understood.
 *   <li>{@link io.genericark.store.objects.ConditionCheck}: whether a service keeps its conditions.
 * </ul>
 */
@NullMarked
package io.genericark.store.objects;

import org.jspecify.annotations.NullMarked;
