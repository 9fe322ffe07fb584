package network.mycelium.node.command;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// The description of a command. Declare one with [#named]. Every command also accepts `--help`, `--json`, and `--yes`,
/// which loads the component that provides the command.
///
/// @param name without its scope
/// @param usage the words that it takes, such as `NAME[@VERSIONS] [--force] | --file FILE`: in capitals the kind of a
///     word ([CommandGroup#names] tells what there is of it), in small letters the word itself; ` | ` divides ways to
///     write the command
/// @param summary one line for the list of commands
/// @param least words at least, without options
/// @param most words at most
/// @param flags options without a value
/// @param valued options with a value
/// @param access the least that its caller has
/// @param usesKey whether it signs by this node's key, or speaks to others in this node's name: then it is given in the
///     node's own shell, or by whom its operator lets sign
/// @param local whether it is given in the node's own shell only, for it decides whom this node trusts or which network
///     it belongs to, or handles keys and files of its machine; so is each whose usage has a word `FILE`, `FOLDER` or
///     `ARCHIVE`
/// @param answer what it answers to programs, as [AnswerSchema] reads it; empty if it does not say
/// @param declaration its typed parameters and its handler; [Declaration#NONE] if [#of] created it
public record Command(
        String name,
        String usage,
        String summary,
        int least,
        int most,
        Set<String> flags,
        Set<String> valued,
        Access access,
        boolean usesKey,
        boolean local,
        String answer,
        Declaration declaration) {

    /// A word that names a file of the node's machine. Options with one are refused where they are given.
    ///
    /// What is before a word is looked at last: that takes longest, and a node makes hundreds of commands.
    private static final Pattern FILE =
            Pattern.compile("\\b(?=[A-Z-])(?<!=)(?<!--[a-z-]{1,30} )[A-Z-]*(FILE|FOLDER|ARCHIVE)\\b");

    public Command {
        local = local || FILE.matcher(usage).find();
        flags = Set.copyOf(flags);
        valued = Set.copyOf(valued);
    }

    /// Creates a command without a declaration.
    public Command(
            String name,
            String usage,
            String summary,
            int least,
            int most,
            Set<String> flags,
            Set<String> valued,
            Access access,
            boolean usesKey,
            boolean local,
            String answer) {
        this(name, usage, summary, least, most, flags, valued, access, usesKey, local, answer, Declaration.NONE);
    }

    /// One that does not say what it answers.
    public Command(
            String name,
            String usage,
            String summary,
            int least,
            int most,
            Set<String> flags,
            Set<String> valued,
            Access access,
            boolean usesKey,
            boolean local) {
        this(name, usage, summary, least, most, flags, valued, access, usesKey, local, "");
    }

    /// Starts the declaration of a command.
    ///
    /// @param summary one line that starts with a verb and has no full stop
    public static CommandBuilder named(String name, String summary) {
        return new CommandBuilder(name, summary);
    }

    /// Whether this is its name or one of its aliases, in any letter case.
    public boolean hasName(String word) {
        return name.equalsIgnoreCase(word) || declaration.aliases().stream().anyMatch(word::equalsIgnoreCase);
    }

    /// Creates a command from a usage line, which [CommandGroup#run] handles. It requires full access and has no
    /// options. Prefer [#named], which also describes and checks each argument.
    public static Command of(String name, String usage, String summary, int least, int most) {
        return new Command(name, usage, summary, least, most, Set.of(), Set.of(), Access.FULL, false, false);
    }

    public Command with(List<String> flagNames, List<String> valuedNames) {
        return new Command(
                name,
                usage,
                summary,
                least,
                most,
                Set.copyOf(flagNames),
                Set.copyOf(valuedNames),
                access,
                usesKey,
                local,
                answer,
                declaration);
    }

    public Command flags(String... names) {
        return with(List.of(names), List.copyOf(valued));
    }

    public Command valued(String... names) {
        return with(List.copyOf(flags), List.of(names));
    }

    Command rights(Access least, boolean key, boolean here) {
        return new Command(
                name, usage, summary, this.least, most, flags, valued, least, key, here, answer, declaration);
    }

    Command answering(String shape) {
        return new Command(
                name, usage, summary, least, most, flags, valued, access, usesKey, local, shape, declaration);
    }

    Command inTopic(String topic) {
        Declaration listed = declaration.withTopic(topic);
        return new Command(name, usage, summary, least, most, flags, valued, access, usesKey, local, answer, listed);
    }
}
