package network.mycelium.containers.network.bridge;

import java.io.IOException;
import java.util.List;

/// Docker makes iptables drop all forwarding but its own, which no other table can override. These rules come last in
/// that chain, so they take the place of its policy alone.
record DockerRules(Tools tools) {
    private static final List<String> DIRECTIONS = List.of("-i", "-o");

    /// @param ruleset the output of `nft list ruleset`
    static boolean isDockerIn(String ruleset) {
        return ruleset.contains("\tchain DOCKER-USER {");
    }

    void add() throws IOException {
        String present = tools.run("", List.of("iptables", "-w", "-S", "FORWARD"));
        for (String direction : DIRECTIONS) {
            if (!present.contains("%s %s+ -m comment --comment mycelium ".formatted(direction, Names.BRIDGE))) {
                change("-A", direction);
            }
        }
    }

    void remove() throws IOException {
        for (String direction : DIRECTIONS) {
            change("-D", direction);
        }
    }

    private void change(String how, String direction) throws IOException {
        String command = "iptables -w %s FORWARD %s %s+ -m comment --comment mycelium -j ACCEPT";
        tools.run("", List.of(command.formatted(how, direction, Names.BRIDGE).split(" ")));
    }
}
