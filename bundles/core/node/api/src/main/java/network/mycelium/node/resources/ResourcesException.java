package network.mycelium.node.resources;

/// There is less of a resource than was asked for. Trying again makes sense after somebody released some.
public class ResourcesException extends Exception {
    private static final long serialVersionUID = 1;

    private final Resource resource;
    private final long wanted;
    private final long free;

    /// @param message names both numbers, with their unit, and what to do
    public ResourcesException(Resource resource, long wanted, long free, String message) {
        super(message);
        this.resource = resource;
        this.wanted = wanted;
        this.free = free;
    }

    public Resource resource() {
        return resource;
    }

    /// In the unit of the resource.
    public long wanted() {
        return wanted;
    }

    /// In the unit of the resource.
    public long free() {
        return free;
    }
}
