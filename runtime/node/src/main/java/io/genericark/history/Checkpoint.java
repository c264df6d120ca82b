package io.genericark.history;

import io.genericark.core.history.OpenOperations;
import java.util.UUID;

/** How far a log was followed, and what was going on then. */
record Checkpoint(UUID log, OpenOperations open) {}
