package network.mycelium.containers.provider.secret;

import java.util.List;
import java.util.Map;
import network.mycelium.containers.runtime.spec.Mount;

/// For containers that are given nothing.
enum Nothing implements Handed {
    GIVEN;

    @Override
    public List<Mount> mounts() {
        return List.of();
    }

    @Override
    public Map<String, String> environment() {
        return Map.of();
    }

    @Override
    public void close() {}
}
