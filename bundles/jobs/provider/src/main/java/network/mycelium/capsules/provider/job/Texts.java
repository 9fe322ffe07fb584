package network.mycelium.capsules.provider.job;

import network.mycelium.node.command.TerminalText;

/// Phrases of messages.
final class Texts {
    private static final int MAX_FOREIGN = 1024;

    private Texts() {}

    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /// The message of a failure, with a full stop.
    static String sentence(Exception failure) {
        String text = failure.getMessage() == null
                ? failure.toString()
                : failure.getMessage().strip();
        return text.endsWith(".") ? text : text + ".";
    }

    /// Text from another member, as one line of limited length.
    static String foreign(String text) {
        return TerminalText.line(text.substring(0, Math.min(text.length(), MAX_FOREIGN)));
    }
}
