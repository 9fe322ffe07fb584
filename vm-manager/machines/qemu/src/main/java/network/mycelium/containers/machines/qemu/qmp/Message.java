package network.mycelium.containers.machines.qemu.qmp;

import java.util.Map;

/// What QEMU says on its monitor.
sealed interface Message {
    /// Its first words.
    record Greeting() implements Message {}

    /// @param value as JSON has it: a map, list, string, number, boolean or null
    record Answer(long id, Object value) implements Message {}

    record Refusal(long id, String reason) implements Message {}

    record Event(String name, Map<String, Object> data) implements Message {}
}
