package io.genericark.shell.command.syntax;

import java.util.ListResourceBundle;

/** Supplies the help of {@code --policy} from the {@link PolicyTable}, because an annotation can hold only a constant. */
public final class PolicyHelp extends ListResourceBundle {
    /** The {@code descriptionKey} of the option. */
    public static final String KEY = "policies";

    @Override
    protected Object[][] getContents() {
        return new Object[][] {{KEY, PolicyTable.synopsis()}};
    }
}
