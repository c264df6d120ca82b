/**
 * The page in the browser. Its files are resources next to this package; it asks for JSON several times a second.
 *
 * <pre>
 * PageServer     HTTP: who may ask, and the headers of every answer
 * Links          one-time links: PrintedLinks for one user, NodeLinks for the service
 * Sessions       the sessions that they open, each for a PageUser
 * ServiceAddress where ark ui --link finds the service
 * RequestBody    the JSON that the page sends
 * SameOrigin     pure: the checks of Host and Origin
 * PemFiles       certificate and key for TLS
 * PageFiles      the files of the page
 * PageApi        the answers: views of the cluster, and actions
 * Change, Form   what the page may change, and what it asks for
 * UnfinishedChange a change of which only some commands have run
 * ServiceRow     pure: the addresses of a service, and where it can move
 * LogExcerpt     the latest lines of the logs
 * VipObserver    keeps the diagrams of VIPs current
 * VipDiagram     pure: the paths of packets to a VIP
 * Timeline       pure: the steps of an operation as bars
 * Refreshed      a value that is renewed in the background
 * Commands, Demo what the page needs of the command line, and of the demo
 * </pre>
 *
 * Read {@code PageServer} first. Does not depend on {@code command}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.shell.ui;
