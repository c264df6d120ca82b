package io.genericark.shell.command;

import io.genericark.core.Message;
import java.util.Arrays;
import java.util.Optional;

/** Commands that only the interactive shell and scripts know, because they are about other command lines. */
public enum ShellCommand {
    WATCH("watch", "watch COMMAND", "Repeats a command every 2 seconds until Ctrl-C."),
    EXIT("exit", "exit", "Leaves the shell, as Ctrl-D does.");

    private final String word;
    private final String usage;
    private final String description;

    ShellCommand(String word, String usage, String description) {
        this.word = word;
        this.usage = usage;
        this.description = description;
    }

    static Optional<ShellCommand> of(String word) {
        return Arrays.stream(values()).filter(each -> each.word.equals(word)).findFirst();
    }

    public String word() {
        return word;
    }

    public String description() {
        return description;
    }

    Message help() {
        return Message.of("Usage: {}\n{}\nOnly in the interactive shell.\n", usage, Message.dynamic(description));
    }
}
