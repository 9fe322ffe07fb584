package network.mycelium.telemetry.provider.sensor;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.telemetry.core.sensor.Sensor;
import network.mycelium.telemetry.sensor.SensorDriver;
import network.mycelium.telemetry.sensor.SensorListener;
import network.mycelium.telemetry.sensor.SensorSource;

/// Polls the file of the setting `path`.
///
/// The node may run as root, and publishes what it reads. So a user who can write the file's directory must not be able
/// to point the sensor at another file: links are resolved once, when the sensor is added. Only the kernel's own links
/// in sysfs are followed each time, because their targets change between boots.
final class FileDriver implements SensorDriver {
    static final String PATH = "path";

    /// The file `w1_slave` of a 1-Wire thermometer: the scratchpad with its checksum, and thousandths of a degree.
    private static final Pattern ONE_WIRE =
            Pattern.compile("((?:\\p{XDigit}{2} ){9}): crc=\\p{XDigit}{2} (YES|NO)\\s+[^=]{0,40}t=(-?\\d{1,9})\\s*");

    private static final Pattern POWER_ON = Pattern.compile("50 05 (.. ){4}0c (.. ){2}");

    private final Path home;
    private final Path sysfs;

    /// @param home the real path of the node's home
    FileDriver(Path home, Path sysfs) {
        this.home = home;
        this.sysfs = sysfs;
    }

    @Override
    public String type() {
        return Sensor.FILE;
    }

    /// The value of the setting for a path that the user gave.
    String resolve(Path given) throws IOException {
        Path path = given.toAbsolutePath();
        try {
            Path real = path.toRealPath();
            Path stored = path.startsWith(sysfs) && real.startsWith(sysfs) ? path : real;
            permitted(stored);
            return stored.toString();
        } catch (IOException e) {
            throw explained(path, e);
        }
    }

    private Path permitted(Path path) throws IOException {
        Path real = path.toRealPath();
        if (!real.equals(path) && !(path.startsWith(sysfs) && real.startsWith(sysfs))) {
            throw new IOException("its path has become a symbolic link; give the file again with `sensor set`");
        }
        if (real.startsWith(home)) {
            throw new IOException("it is in the node's home");
        }
        if (!Files.isRegularFile(real)) {
            throw new IOException("it is not a regular file");
        }
        return real;
    }

    @Override
    public void read(SensorSource source, SensorListener listener) throws IOException {
        Path path = Path.of(source.setting(PATH));
        byte[] content;
        try (InputStream in = Files.newInputStream(permitted(path), LinkOption.NOFOLLOW_LINKS)) {
            content = in.readNBytes(SensorListener.MAX_PAYLOAD + 1);
        } catch (IOException e) {
            throw explained(path, e);
        }
        Matcher wire = ONE_WIRE.matcher(new String(content, US_ASCII));
        if (!wire.matches()) {
            listener.received("", content);
        } else if (wire.group(2).equals("NO")) {
            listener.refused("", "its 1-Wire checksum is wrong");
        } else if (wire.group(1).equals("00 ".repeat(9))) {
            listener.refused("", "the 1-Wire device returned only zeros; check its wiring");
        } else if (POWER_ON.matcher(wire.group(1)).matches()) {
            listener.refused("", "it is the power-on value of the 1-Wire device; check its power supply");
        } else {
            double celsius = Integer.parseInt(wire.group(3)) / 1000.0;
            listener.received("", ("{\"temperature\":" + celsius + "}").getBytes(US_ASCII));
        }
    }

    private static IOException explained(Path path, IOException failure) {
        String reason = switch (failure) {
            case NoSuchFileException _ -> "it does not exist";
            case AccessDeniedException _ -> "the node's user has no permission";
            default -> failure.getMessage();
        };
        return new IOException("Cannot read %s: %s.".formatted(path, reason), failure);
    }
}
