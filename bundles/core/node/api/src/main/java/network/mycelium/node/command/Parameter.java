package network.mycelium.node.command;

import java.util.List;

/// An argument or option of a command, as [CommandBuilder] declared it.
///
/// @param names the name of an argument, such as `DEPLOYMENT`; or the names of an option with their dashes, the
///     preferred one first
/// @param placeholder how usage shows an argument or the value of an option; empty for a flag
/// @param repeated whether it may be given several times
public record Parameter(
        List<String> names,
        String placeholder,
        ValueType type,
        String description,
        boolean required,
        boolean repeated) {

    public Parameter {
        names = List.copyOf(names);
    }

    /// The preferred name.
    public String name() {
        return names.getFirst();
    }

    public boolean isOption() {
        return name().startsWith("-");
    }

    /// Whether it is an option without a value.
    public boolean isFlag() {
        return placeholder.isEmpty();
    }

    /// How a usage line shows it: `[NAME]`, `[--port PORT ...]`.
    public String usage() {
        if (!isOption()) {
            return placeholder;
        }
        String option = isFlag() ? name() : name() + " " + placeholder + (repeated ? " ..." : "");
        return required ? option : "[" + option + "]";
    }
}
