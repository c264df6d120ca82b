package io.genericark.shell.ui;

import io.genericark.core.Message;
import java.util.List;

/** What the demo adds to the page. Thread-safe. */
public interface Demo {
    /** @param command what {@link #press} is given */
    record Button(String group, Message label, String command) {}

    /** @param answers the node that answered the client in each slice of the last minute, oldest first; empty for no answer */
    record State(
            String asked, List<String> answers, long lastOutageMillis, long twoOwnersMillis, List<Button> buttons) {}

    State state();

    /** Returns what there is to tell, or nothing. Throws a {@code CommandFailure} for a command that no button has. */
    String press(String command);
}
