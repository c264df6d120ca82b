/**
 * Who asked this node for which change, and what it answered, in files of bounded size.
 *
 * <p>{@link io.genericark.audit.AuditTrail} keeps {@link io.genericark.audit.AuditEntry}s; {@link io.genericark.audit.CommandDescription} says in
 * words what a command asks for, without the values of parameters, which may be secret.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.audit;
