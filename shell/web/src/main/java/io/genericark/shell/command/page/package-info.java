/**
 * The changes of the page in the browser, as commands of ark.
 *
 * <pre>
 * ServedPage      what ark ui does
 * PageCommands    what the page needs of the commands
 * ChangeRunner    plans a change, and carries it out if the plan still holds
 * ChangeLines     pure: the command lines of a change
 * Line            one of them
 * PlannedCluster  a copy of the cluster, on which they run for the plan
 * ShownSteps      pure: the steps of that plan that a person needs
 * DrainedServices waits until the services of a drained node run elsewhere
 * ResourceForms   pure: the form of a resource, from the description of its kit
 * </pre>
 *
 * Read {@code ChangeRunner} first.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.shell.command.page;
