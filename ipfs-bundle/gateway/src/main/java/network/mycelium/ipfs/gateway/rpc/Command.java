package network.mycelium.ipfs.gateway.rpc;

import java.io.IOException;

/// What a path below `/api/v0` does.
interface Command {
    /// @throws IOException with a message for the client
    void run(Call call) throws IOException;
}
