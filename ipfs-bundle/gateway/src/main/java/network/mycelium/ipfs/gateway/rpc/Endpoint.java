package network.mycelium.ipfs.gateway.rpc;

import java.util.ArrayList;
import java.util.List;

/// A command of the RPC API with the options that it accepts. A request with any other option is refused.
///
/// An option is written as Kubo's names for it, the long one first: `recursive|r`. The command sees only the long one.
///
/// @param path below `/api/v0/`, such as `pin/add`
/// @param options those that the command honours, or that only Kubo's command line acts on
/// @param unsupported flags that are accepted only as `false`, which some clients always send
public record Endpoint(String path, Command command, List<String> options, List<String> unsupported) {
    public Endpoint {
        options = List.copyOf(options);
        unsupported = List.copyOf(unsupported);
    }

    /// A command with these options, beside the global ones such as `timeout` and `offline`.
    public static Endpoint of(String path, Command command, String... options) {
        return new Endpoint(path, command, List.of(options), List.of());
    }

    /// The same command, which also accepts these flags as long as they are `false`.
    public Endpoint without(String... flags) {
        List<String> all = new ArrayList<>(unsupported);
        all.addAll(List.of(flags));
        return new Endpoint(path, command, options, all);
    }
}
