package network.mycelium.containers.volumes;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Feeds an archive to `tar -x --block-number`, and refuses what tar accepts with files missing: an archive that is cut
/// between two files, and one in which a zeroed sector looks like the end marker.
final class Extraction {
    private static final int BLOCK = 512;
    private static final int MAX_ERRORS = 2;
    private static final Pattern END = Pattern.compile("block (\\d{1,16}): \\*\\* Block of NULs \\*\\*");

    /// @param end the offset of the end marker
    private record Report(OptionalLong end, List<String> errors) {}

    private Extraction() {}

    /// @param tar with its errors in its output
    /// @param archive is read to its end, where it may fail
    static void run(Process tar, InputStream archive) throws IOException {
        var reading = new FutureTask<>(() -> report(tar));
        Thread.ofVirtual().name("tar-output").start(reading);
        try {
            long used = feed(tar, archive);
            Report report = reading.get();
            if (tar.waitFor() != 0) {
                throw new IOException(
                        report.errors.isEmpty()
                                ? "tar failed with exit code " + tar.exitValue()
                                : String.join("; ", report.errors));
            }
            long end = report.end.orElseThrow(
                    () -> new IOException("the archive is truncated: its end marker is missing"));
            if (used == 0) {
                throw new IOException("the archive has only zeros");
            }
            if (used > end) {
                throw new IOException("the archive is damaged: data follows an end marker at byte %d".formatted(end));
            }
        } catch (ExecutionException e) {
            throw new IOException("the output of tar cannot be read: " + e.getCause(), e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while tar ran");
        }
    }

    /// @return the archive's length without the zeros at its end
    private static long feed(Process tar, InputStream archive) throws IOException, InterruptedException {
        byte[] buffer = new byte[64 << 10];
        long offset = 0;
        long used = 0;
        boolean isReading = true;
        OutputStream input = tar.getOutputStream();
        for (int count = archive.read(buffer); count >= 0; count = archive.read(buffer)) {
            int last = count;
            while (last > 0 && buffer[last - 1] == 0) {
                last--;
            }
            used = last > 0 ? offset + last : used;
            offset += count;
            try {
                if (isReading) {
                    input.write(buffer, 0, count);
                    input.flush();
                }
            } catch (IOException _) {
                // tar exits at the end marker, and after an error, which it has printed.
                isReading = false;
                if (tar.waitFor() != 0) {
                    break;
                }
            }
        }
        if (isReading) {
            input.close();
        }
        return used;
    }

    private static Report report(Process tar) throws IOException {
        OptionalLong end = OptionalLong.empty();
        List<String> errors = new ArrayList<>();
        try (BufferedReader lines = tar.inputReader(StandardCharsets.ISO_8859_1)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                Matcher marker = END.matcher(line);
                if (marker.matches()) {
                    end = OptionalLong.of(Long.parseLong(marker.group(1)) * BLOCK);
                } else if (line.startsWith("tar: Archive is compressed")) {
                    errors.add("the archive is compressed: decompress it first");
                } else if (errors.size() < MAX_ERRORS && line.startsWith("tar: ")) {
                    errors.add(line);
                }
            }
        }
        return new Report(end, errors);
    }
}
