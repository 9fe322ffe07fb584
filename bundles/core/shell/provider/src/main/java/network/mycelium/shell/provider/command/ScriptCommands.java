package network.mycelium.shell.provider.command;

import java.util.List;
import java.util.stream.Stream;
import network.mycelium.node.command.Suggestions;

/// The commands of a distribution's `mycelium` script. The script passes every other word on to the node, so the node
/// answers their typos.
final class ScriptCommands {
    static final List<String> NAMES = List.of(("up status shell restore doctor train init invite join sign verify-proof"
                    + " deploy services scale logs exec undeploy run kubeconfig new dev sdk help version")
            .split(" "));

    private ScriptCommands() {}

    /// Returns the commands that a mistyped word probably meant, such as `mycelium status`. Returns none if the word is
    /// spelled correctly, or if a scope is at least as close.
    static List<String> closest(String typed, List<String> scopes) {
        List<String> closest = Suggestions.closest(
                typed, Stream.concat(NAMES.stream(), scopes.stream()).toList());
        return closest.contains(typed) || closest.stream().anyMatch(scopes::contains)
                ? List.of()
                : closest.stream().map(name -> "mycelium " + name).toList();
    }
}
