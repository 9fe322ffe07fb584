package network.mycelium.ipfs.gateway.rpc;

import java.io.IOException;

/// The code behind an [Endpoint].
public interface Command {
    /// Runs once for each request, on the thread of the request.
    ///
    /// @throws IOException with a message for the client
    void run(Call call) throws IOException;
}
