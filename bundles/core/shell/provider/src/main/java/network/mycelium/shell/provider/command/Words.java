package network.mycelium.shell.provider.command;

import java.util.List;

/// Words of a command that nobody has read yet.
public final class Words {
    private Words() {}

    /// Those before a `--`, as a view: what follows is for somebody else.
    static <T> List<T> own(List<T> given) {
        int end = given.indexOf("--");
        return given.subList(0, end < 0 ? given.size() : end);
    }

    /// Whether an option is among them.
    public static boolean asks(List<?> given, String option) {
        return own(given).contains(option);
    }
}
