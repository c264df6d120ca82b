/**
 * The page in the browser. Its files are resources next to this package; it asks for JSON several times a second.
 *
 * <pre>
 * PageServer     HTTP: who may ask, and the headers of every answer
 * Sessions       one-time links, and the sessions that they open
 * SameOrigin     pure: the checks of Host and Origin
 * PemFiles       certificate and key for TLS
 * PageFiles      the files of the page
 * PageApi        the answers: views of the cluster, and actions
 * PageAction     what the page may change, as commands of ark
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
