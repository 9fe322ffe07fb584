package network.mycelium.containers.provider.remote;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import network.mycelium.node.login.LoginPlace.Screen;

/// What comes of a container on one stream: a byte says what it is, two how long it is.
final class Frames {
    /// What the program reads; an empty one is the end of that.
    static final int IN = 0;
    static final int OUT = 1;
    static final int ERR = 2;
    /// The exit code in four bytes; nothing follows.
    static final int EXIT = 3;
    /// Why it was not done, as text; nothing follows.
    static final int FAULT = 4;
    /// From the caller: the columns and rows of its terminal, two bytes each.
    static final int SIZE = 5;

    static final int MOST = 0xffff;

    /// @param data of [#MOST] bytes at most
    record Frame(int kind, byte[] data) {
        int number() {
            return data.length == 4 ? ByteBuffer.wrap(data).getInt() : 1;
        }

        Screen screen() {
            return new Screen("", number() >>> 16, number() & 0xffff);
        }
    }

    private Frames() {}

    /// Writes each piece as one frame or more; one thread at a time writes to the stream below.
    static OutputStream of(int kind, OutputStream below) {
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                for (int at = 0; at < length; at += MOST) {
                    send(below, kind, bytes, offset + at, Math.min(MOST, length - at));
                }
            }
        };
    }

    static void send(OutputStream out, int kind, byte[] data) throws IOException {
        send(out, kind, data, 0, Math.min(MOST, data.length));
    }

    private static void send(OutputStream out, int kind, byte[] data, int offset, int length) throws IOException {
        byte[] frame = new byte[3 + length];
        frame[0] = (byte) kind;
        frame[1] = (byte) (length >> 8);
        frame[2] = (byte) length;
        System.arraycopy(data, offset, frame, 3, length);
        synchronized (out) {
            out.write(frame);
            out.flush();
        }
    }

    static void exit(OutputStream out, int code) throws IOException {
        send(out, EXIT, code);
    }

    static void size(OutputStream out, Screen now) throws IOException {
        send(out, SIZE, now.columns() << 16 | now.rows());
    }

    private static void send(OutputStream out, int kind, int number) throws IOException {
        send(out, kind, ByteBuffer.allocate(4).putInt(number).array());
    }

    /// @throws java.io.EOFException if the other side ends without a word
    static Frame read(InputStream in) throws IOException {
        var data = new DataInputStream(in);
        int kind = data.readUnsignedByte();
        byte[] bytes = new byte[data.readUnsignedShort()];
        data.readFully(bytes);
        return new Frame(kind, bytes);
    }
}
