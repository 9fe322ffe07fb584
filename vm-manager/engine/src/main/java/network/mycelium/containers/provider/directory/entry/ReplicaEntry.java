package network.mycelium.containers.provider.directory.entry;

import java.util.Map;

/// The endpoint and the attributes of a replica's entry in the service directory.
public final class ReplicaEntry {
    public static final String PROTOCOL = "/mycelium/tcp/1";
    public static final String NAME = "replica";
    public static final String NUMBER = "number";
    public static final String REVISION = "revision";
    public static final String UID = "uid";

    private ReplicaEntry() {}

    /// An attribute as a number; 0 if the announcing node wrote anything else.
    public static long number(Map<String, String> attributes, String name, int digits) {
        String text = attributes.getOrDefault(name, "");
        return text.matches("\\d{1,%d}".formatted(digits)) ? Long.parseLong(text) : 0;
    }
}
