package network.mycelium.containers.core;

import java.util.Map;

/// The task driver that runs a deployment.
///
/// @param options for a driver of another bundle; empty for a built-in one
public record Driver(String name, Map<String, String> options) {
    public static final String CONTAINER = "container";
    public static final String VM = "vm";

    public static boolean isBuiltIn(String name) {
        return name.equals(CONTAINER) || name.equals(VM);
    }

    public boolean isBuiltIn() {
        return isBuiltIn(name);
    }
}
