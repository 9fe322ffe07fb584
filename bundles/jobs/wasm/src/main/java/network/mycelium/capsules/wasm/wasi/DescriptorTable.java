package network.mycelium.capsules.wasm.wasi;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The descriptors of one run. A new one gets the lowest free number.
final class DescriptorTable {
    private static final int MAX_OPEN = 1024;
    /// The memory of one entry in a listing.
    private static final int LISTED_BYTES = 32;

    private final List<Descriptor> open = new ArrayList<>();
    private final MemoryFileSystem files;
    private final Quota memory;

    DescriptorTable(MemoryFileSystem files, Quota memory) {
        this.files = files;
        this.memory = memory;
        for (int stream = 0; stream < 3; stream++) {
            open.add(new Descriptor(stream));
        }
        preopen(files.input, "/in");
        preopen(files.output, "/out");
    }

    private void preopen(Inode root, String path) {
        var descriptor = new Descriptor(root, true, false);
        descriptor.preopen = path;
        open.add(descriptor);
    }

    boolean has(int number) {
        return number >= 0 && number < open.size() && open.get(number) != null;
    }

    Descriptor get(int number) {
        Errno.BADF.raiseIf(!has(number));
        return open.get(number);
    }

    /// A free number, for [#put].
    int free() {
        if (!open.contains(null)) {
            Errno.MFILE.raiseIf(open.size() == MAX_OPEN);
            open.add(null);
        }
        return open.indexOf(null);
    }

    void put(int number, Descriptor descriptor) {
        open.set(number, descriptor);
    }

    void close(int number) {
        Descriptor descriptor = get(number);
        open.set(number, null);
        setListing(descriptor, List.of());
        if (descriptor.inode != null) {
            files.release(descriptor.inode);
        }
    }

    void renumber(int from, int to) {
        Descriptor descriptor = get(from);
        if (from != to) {
            close(to);
            open.set(to, descriptor);
            open.set(from, null);
        }
    }

    void setListing(Descriptor descriptor, List<Map.Entry<String, Inode>> listing) {
        memory.use((long) LISTED_BYTES * (listing.size() - descriptor.listing.size()));
        descriptor.listing = listing;
    }
}
