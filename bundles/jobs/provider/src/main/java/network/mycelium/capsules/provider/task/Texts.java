package network.mycelium.capsules.provider.task;

import network.mycelium.node.command.TerminalText;

/// Phrases of messages.
public final class Texts {
    private static final int MAX_FOREIGN = 1024;

    private Texts() {}

    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /// The message of a failure, with a full stop.
    public static String sentence(Exception failure) {
        String text = failure.getMessage() == null
                ? failure.toString()
                : failure.getMessage().strip();
        return text.endsWith(".") ? text : text + ".";
    }

    /// Text from another member, as one line of limited length.
    public static String foreign(String text) {
        return TerminalText.line(text.substring(0, Math.min(text.length(), MAX_FOREIGN)));
    }
}
