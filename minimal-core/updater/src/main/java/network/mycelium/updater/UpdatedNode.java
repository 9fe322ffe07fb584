package network.mycelium.updater;

import java.util.List;
import java.util.Optional;

/// The node, as the [Updater] sees it.
interface UpdatedNode {
    /// Something that was healthy, and is not now.
    ///
    /// @param isOfCheck whether only a health check fails. Ordinary work causes that too, such as a new pin
    record Regression(String text, boolean isOfCheck) {}

    /// Whether the component manager runs, so that the other methods can answer.
    boolean isUp();

    /// The version of the component `distribution`, if it is loaded.
    Optional<String> wantedVersion();

    /// Names what is healthy now, one line each.
    List<String> baseline() throws InterruptedException;

    /// The first thing of a baseline that is not healthy now.
    Optional<Regression> regression(List<String> baseline) throws InterruptedException;

    /// Stops the node, and has the script start it again. Does not wait.
    void restart();
}
