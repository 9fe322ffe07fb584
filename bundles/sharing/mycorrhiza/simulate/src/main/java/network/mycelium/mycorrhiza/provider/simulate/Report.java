package network.mycelium.mycorrhiza.provider.simulate;

import network.mycelium.node.command.Shown;

/// The output of a finished simulation.
interface Report {
    /// The text and the JSON of the command.
    Shown shown();

    String svg();

    /// The main figures in one line.
    String summary();
}
