package io.genericark.shell.command;

import java.util.ListResourceBundle;

/** Supplies the help of {@code --policy} from the {@link PolicyTable}, because an annotation can hold only a constant. */
final class PolicyHelp extends ListResourceBundle {
    /** The {@code descriptionKey} of the option. */
    static final String KEY = "policies";

    @Override
    protected Object[][] getContents() {
        return new Object[][] {{KEY, PolicyTable.synopsis()}};
    }
}
