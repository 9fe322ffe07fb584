package network.mycelium.ram.provider.session;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import network.mycelium.ram.GuestDisk;
import network.mycelium.ram.GuestDisk.Range;
import network.mycelium.ram.core.message.Content.Run;
import network.mycelium.ram.core.message.Content.Target;
import network.mycelium.ram.provider.memory.NativeBytes;
import network.mycelium.ram.provider.memory.Packer;

/// What a guest changes on its disk. Until its first epoch ends the places are noted, to be read then; after that each
/// change goes into the epoch in which it was made.
final class DiskChanges implements GuestDisk.Changes {
    private static final int BLOCK = 64 << 10;

    /// Receives parts of the current epoch.
    interface Epoch {
        /// Waits while one ends, and while there is no room.
        void add(NativeBytes part) throws IOException;
    }

    private final GuestDisk disk;
    private final Epoch epoch;
    private final Packer packer = new Packer();
    private final BitSet noted = new BitSet();
    private boolean isNoting = true;

    DiskChanges(GuestDisk disk, Epoch epoch) {
        this.disk = disk;
        this.epoch = epoch;
        disk.tell(this);
        disk.changed().forEach(this::note);
    }

    private synchronized boolean note(Range range) {
        if (isNoting && range.length() > 0) {
            noted.set(
                    Math.toIntExact(range.offset() / BLOCK),
                    Math.toIntExact((range.offset() + range.length() - 1) / BLOCK) + 1);
        }
        return isNoting;
    }

    /// The places that were noted since the last call.
    ///
    /// @param last whether none are noted any more
    synchronized List<Run> take(boolean last) {
        isNoting = !last;
        List<Run> runs = noted.stream()
                .mapToObj(block -> new Run((long) block * BLOCK, Math.min(BLOCK, disk.bytes() - (long) block * BLOCK)))
                .toList();
        noted.clear();
        return runs;
    }

    @Override
    public void written(long offset, ByteBuffer data) throws IOException {
        if (!note(new Range(offset, data.remaining()))) {
            int start = data.position();
            pack(
                    new Run(offset, data.remaining()),
                    (at, into) -> into.put(data.duplicate()
                            .position((int) (start + at - offset))
                            .limit((int) (start + at - offset) + into.remaining())));
        }
    }

    @Override
    public void zeroed(Range range) throws IOException {
        if (!note(range)) {
            pack(new Run(range.offset(), range.length()), (at, into) -> into.put(new byte[into.remaining()]));
        }
    }

    /// In the order in which the guest made them.
    private void pack(Run run, Packer.Source source) throws IOException {
        synchronized (packer) {
            packer.pack(Target.DISK, List.of(run), source, epoch::add);
        }
    }
}
