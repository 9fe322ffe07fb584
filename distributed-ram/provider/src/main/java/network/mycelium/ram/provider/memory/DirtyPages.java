package network.mycelium.ram.provider.memory;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.lang.foreign.MemorySegment;
import java.util.List;
import network.mycelium.ram.GuestMemory;
import network.mycelium.ram.core.message.Content.Run;

/// Knows which pages of a guest's memory were written. One thread at a time.
public interface DirtyPages extends AutoCloseable {
    int PAGE = 4096;

    /// What was written since the last call, in order; at the first call perhaps all. Pages that are written meanwhile
    /// are told now or by the next call.
    List<Run> take() throws IOException;

    /// As [#take], for a caller that asks at regular intervals. It may also report pages that were written recently.
    default List<Run> takeForCheckpoint() throws IOException {
        return take();
    }

    /// How it knows, for people.
    String how();

    @Override
    void close();

    /// Asks the kernel if it can tell, else compares.
    ///
    /// @param mapped the memory, as this process sees it
    static DirtyPages of(GuestMemory memory, MemorySegment mapped) {
        try {
            return new ScannedPages(memory);
        } catch (IOException e) {
            System.getLogger(DirtyPages.class.getName())
                    .log(Level.INFO, "dirty pages are found by comparison, which is slower: {0}", e.getMessage());
            return new ComparedPages(mapped);
        }
    }
}
