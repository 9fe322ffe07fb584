package network.mycelium.containers.images.unpack;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import network.mycelium.containers.images.model.ImageFault;

/// Decompresses Zstandard (RFC 8878) with the host's libzstd. The Java decoders refuse skippable frames and windows
/// above 8 MiB, and image tools write both. Use it from the thread that created it.
@SuppressWarnings("restricted")
final class ZstdStream extends InputStream {
    private static final int BUFFER = 1 << 17;

    /// Field offsets of `ZSTD_inBuffer` and `ZSTD_outBuffer`, after the address.
    private static final long SIZE = 8;

    private static final long POSITION = 16;

    private record Library(MethodHandle create, MethodHandle decompress, MethodHandle error, MethodHandle free) {}

    private static Library loaded;

    private final InputStream packed;
    private final Library zstd = library();
    private final MemorySegment context = (MemorySegment) call(zstd.create());
    private final Arena arena = Arena.ofConfined();
    private final MemorySegment input = arena.allocate(BUFFER);
    private final MemorySegment output = arena.allocate(BUFFER);
    private final MemorySegment in = buffer(input);
    private final MemorySegment out = buffer(output);
    private final byte[] chunk = new byte[BUFFER];
    private boolean insideFrame;

    ZstdStream(InputStream packed) throws IOException {
        this.packed = packed;
    }

    private static synchronized Library library() throws ImageFault {
        if (loaded == null) {
            SymbolLookup symbols;
            try {
                symbols = SymbolLookup.libraryLookup("libzstd.so.1", Arena.global());
            } catch (IllegalArgumentException e) {
                throw new ImageFault("The layer is compressed by zstd, and this host has no libzstd. Install it.", e);
            }
            loaded = new Library(
                    function(symbols, "ZSTD_createDStream", FunctionDescriptor.of(ADDRESS)),
                    function(
                            symbols,
                            "ZSTD_decompressStream",
                            FunctionDescriptor.of(JAVA_LONG, ADDRESS, ADDRESS, ADDRESS)),
                    function(symbols, "ZSTD_getErrorName", FunctionDescriptor.of(ADDRESS, JAVA_LONG)),
                    function(symbols, "ZSTD_freeDStream", FunctionDescriptor.of(JAVA_LONG, ADDRESS)));
        }
        return loaded;
    }

    private static MethodHandle function(SymbolLookup symbols, String name, FunctionDescriptor type) {
        return Linker.nativeLinker().downcallHandle(symbols.findOrThrow(name), type);
    }

    private static Object call(MethodHandle function, Object... arguments) throws IOException {
        try {
            return function.invokeWithArguments(arguments);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IOException("A call of libzstd failed", e);
        }
    }

    private MemorySegment buffer(MemorySegment bytes) {
        MemorySegment buffer = arena.allocate(JAVA_LONG, 3);
        buffer.set(ADDRESS, 0, bytes);
        return buffer;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        out.set(JAVA_LONG, SIZE, Math.min(length, BUFFER));
        out.set(JAVA_LONG, POSITION, 0);
        while (length > 0 && out.get(JAVA_LONG, POSITION) == 0) {
            boolean ended = in.get(JAVA_LONG, POSITION) == in.get(JAVA_LONG, SIZE) && !fill();
            if (ended && !insideFrame) {
                return -1;
            }
            long result = (Long) call(zstd.decompress(), context, out, in);
            if (result < 0) {
                String reason = ((MemorySegment) call(zstd.error(), result))
                        .reinterpret(BUFFER)
                        .getString(0);
                throw new ImageFault("The layer cannot be decompressed by zstd: %s.".formatted(reason));
            }
            insideFrame = result != 0;
            if (ended && insideFrame && out.get(JAVA_LONG, POSITION) == 0) {
                throw new ImageFault("The layer is damaged: it ends inside a zstd frame.");
            }
        }
        int count = (int) out.get(JAVA_LONG, POSITION);
        MemorySegment.copy(output, JAVA_BYTE, 0, buffer, offset, count);
        return count;
    }

    private boolean fill() throws IOException {
        int count = packed.readNBytes(chunk, 0, BUFFER);
        MemorySegment.copy(chunk, 0, input, JAVA_BYTE, 0, count);
        in.set(JAVA_LONG, SIZE, count);
        in.set(JAVA_LONG, POSITION, 0);
        return count > 0;
    }

    @Override
    public void close() throws IOException {
        if (arena.scope().isAlive()) {
            call(zstd.free(), context);
            arena.close();
        }
        packed.close();
    }
}
