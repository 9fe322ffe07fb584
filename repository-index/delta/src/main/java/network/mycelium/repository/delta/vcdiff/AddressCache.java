package network.mycelium.repository.delta.vcdiff;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/// The recent addresses of one window, against which a COPY encodes its own (RFC 3284, section 5).
final class AddressCache {
    static final int MODES = 9;

    private static final int SELF = 0;
    private static final int HERE = 1;
    private static final int FIRST_NEAR = 2;
    private static final int FIRST_SAME = 6;

    private final int[] near = new int[FIRST_SAME - FIRST_NEAR];
    private final int[] same = new int[(MODES - FIRST_SAME) * 256];
    private int nextNear;

    /// @param here the address of the next byte of the target
    int read(int mode, int here, InputStream in) throws IOException {
        long address;
        if (mode >= FIRST_SAME) {
            address = same[(mode - FIRST_SAME) * 256 + Varint.readByte(in)];
        } else {
            long value = Varint.read(in);
            address = mode == SELF ? value : mode == HERE ? here - value : near[mode - FIRST_NEAR] + value;
        }
        if (address < 0 || address >= here) {
            throw new IOException("the delta copies from outside its window");
        }
        remember((int) address);
        return (int) address;
    }

    /// Writes an address in its shortest near form.
    ///
    /// @return the mode
    int write(int address, OutputStream out) throws IOException {
        int mode = SELF;
        int value = address;
        for (int i = 0; i < near.length; i++) {
            if (near[i] <= address && address - near[i] < value) {
                mode = FIRST_NEAR + i;
                value = address - near[i];
            }
        }
        Varint.write(out, value);
        remember(address);
        return mode;
    }

    private void remember(int address) {
        near[nextNear] = address;
        nextNear = (nextNear + 1) % near.length;
        same[address % same.length] = address;
    }
}
