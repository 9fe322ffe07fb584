package network.mycelium.component.provider.settings;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UTFDataFormatException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import network.mycelium.component.DirectedComponents.Terms;
import network.mycelium.files.AtomicFiles;

/// What was last directed of components, on the disk: see docs/formats.md.
final class TermsFile {
    private static final Logger LOG = System.getLogger(TermsFile.class.getName());
    private static final int FORMAT = 1;
    static final int MAX_TERMS = 10_000;
    private static final int MAX_SETTINGS = 1_000;
    private static final int MAX_BYTES = 64 << 20;

    private final Path file;

    TermsFile(Path file) {
        this.file = file;
    }

    void write(List<Terms> all) throws IOException {
        var content = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(content)) {
            out.writeByte(FORMAT);
            out.writeInt(all.size());
            for (Terms one : all) {
                out.writeUTF(one.component());
                out.writeBoolean(one.once());
                out.writeInt(one.settings().size());
                for (var setting : new TreeMap<>(one.settings()).entrySet()) {
                    out.writeUTF(setting.getKey());
                    out.writeUTF(setting.getValue());
                }
            }
        }
        var whole = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(whole)) {
            out.writeInt(crc(content.toByteArray()));
            content.writeTo(out);
        }
        AtomicFiles.write(file, whole.toByteArray());
    }

    private static int crc(byte[] content) {
        var crc = new CRC32C();
        crc.update(content);
        return (int) crc.getValue();
    }

    /// @return empty if there is a file that cannot be read: it is replaced when the network is heard
    Optional<List<Terms>> read() {
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw new IOException("it has more than %d bytes".formatted(MAX_BYTES));
            }
            return Optional.of(parse(Files.readAllBytes(file)));
        } catch (NoSuchFileException e) {
            return Optional.of(List.of());
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "{0} cannot be read, so directed settings take effect only after a sync: {1}",
                    file,
                    e.getMessage());
            return Optional.empty();
        }
    }

    private static List<Terms> parse(byte[] whole) throws IOException {
        try (var in = new DataInputStream(new ByteArrayInputStream(whole))) {
            int crc = in.readInt();
            byte[] content = in.readAllBytes();
            if (crc != crc(content)) {
                throw new IOException("it is damaged");
            }
            return terms(new DataInputStream(new ByteArrayInputStream(content)));
        } catch (EOFException | UTFDataFormatException e) {
            throw new IOException("it is damaged", e);
        }
    }

    private static List<Terms> terms(DataInputStream in) throws IOException {
        int format = in.readByte();
        if (format != FORMAT) {
            throw new IOException("it is of format %d, and this version reads format %d".formatted(format, FORMAT));
        }
        int count = bounded(in.readInt(), MAX_TERMS);
        List<Terms> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String component = in.readUTF();
            boolean once = in.readBoolean();
            Map<String, String> settings = new TreeMap<>();
            for (int left = bounded(in.readInt(), MAX_SETTINGS); left > 0; left--) {
                settings.put(in.readUTF(), in.readUTF());
            }
            all.add(new Terms(component, settings, once));
        }
        return List.copyOf(all);
    }

    private static int bounded(int count, int most) throws IOException {
        if (count < 0 || count > most) {
            throw new IOException("it has %d entries where %d are the most".formatted(count, most));
        }
        return count;
    }
}
