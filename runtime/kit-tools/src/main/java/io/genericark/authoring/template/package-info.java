/**
 * Templates for new kits, which work unchanged. {@link io.genericark.authoring.template.KitTemplate} writes them; the texts are
 * resources of this package. A project in Java builds against the {@link io.genericark.authoring.template.ApiRepository} of the installation.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.authoring.template;
