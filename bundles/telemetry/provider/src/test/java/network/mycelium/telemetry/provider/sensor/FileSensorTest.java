package network.mycelium.telemetry.provider.sensor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import network.mycelium.node.TestCommands;
import network.mycelium.telemetry.series.Sample;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileSensorTest {
    @TempDir
    Path temp;

    private SensorFixture node;

    @BeforeEach
    void start() throws IOException {
        node = new SensorFixture(temp);
    }

    @AfterEach
    void stop() throws Exception {
        node.close();
    }

    private Path write(String name, String content) throws IOException {
        Path next = Files.writeString(temp.resolve("next"), content);
        return Files.move(next, temp.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }

    private void link(Path link, Path target) throws IOException {
        Files.move(Files.createSymbolicLink(temp.resolve("next"), target), link, StandardCopyOption.ATOMIC_MOVE);
    }

    private void awaitValue(double value) {
        await().until(() -> node.series.samples().getLast().value() == value);
    }

    @Test
    void a_file_is_polled_and_scaled_and_may_vanish_for_a_while() throws Exception {
        Path file = write("temp1_input", "21300\n");
        assertThat(node.ok("add cpu --field Temperature --scale 0.001 --interval 100ms --file", file))
                .containsPattern("cpu +elm +active +file");
        Sample first = node.series.samples().getFirst();
        assertThat(first.labels()).hasToString("sensor_temperature{node=\"elm\", sensor=\"cpu\"}");
        assertThat(first.value()).isEqualTo(21.3);
        Files.delete(file);
        node.awaitListed("error", "it does not exist");
        assertThat(node.component.look().problems()).isEmpty();
        write("temp1_input", "22000\n");
        awaitValue(22);
        node.awaitListed(" active");
    }

    @Test
    void a_one_wire_thermometer_is_read_and_its_faults_are_refused() throws Exception {
        String format = "%1$s : crc=57 %2$s\n%1$s t=%3$d\n";
        node.ok(
                "add tank --interval 100ms --file",
                write("w1_slave", format.formatted("5e ff 4b 46 7f ff 02 10 57", "YES", -10_125)));
        assertThat(node.ok("list tank")).contains("temperature=-10.125");
        write("w1_slave", format.formatted("72 01 4b 46 7f ff 0e 10 57", "NO", 23_125));
        node.awaitListed("checksum is wrong");
        write("w1_slave", format.formatted("50 05 4b 46 7f ff 0c 10 1c", "YES", 85_000));
        node.awaitListed("power-on value");
        write("w1_slave", format.formatted("00 00 00 00 00 00 00 00 00", "YES", 0));
        node.awaitListed("only zeros");
        assertThat(node.series.samples()).allMatch(sample -> sample.value() == -10.125);
        write("w1_slave", format.formatted("50 05 4b 46 7f ff 10 10 bd", "YES", 85_000));
        awaitValue(85);
    }

    @Test
    void the_content_of_a_file_is_never_shown() throws Exception {
        String added = node.ok("add notes --file", write("notes", "hunter2"));
        assertThat(added + node.ok("list --json") + node.ok("list notes"))
                .contains("expected a number")
                .doesNotContain("hunter2");
    }

    @Test
    void only_a_regular_file_outside_the_home_can_be_added_and_only_on_the_nodes_host() throws Exception {
        Path inHome = Files.writeString(node.home.resolve("number"), "1");
        link(temp.resolve("link"), inHome);
        assertThat(node.run("add a --file", inHome).err()).contains("in the node's home");
        assertThat(node.run("add a --file", temp.resolve("link")).err()).contains("in the node's home");
        assertThat(node.run("add a --file", temp).err()).contains("not a regular file");
        assertThat(node.run("add a --file", temp.resolve("none")).err()).contains("none: it does not exist");
        assertThat(node.run("add a --driver file --setting", "path=" + inHome).err())
                .contains("an option of its own");
        node.ok("add a --file", write("number", "1"));
        assertThat(node.run("set a --setting", "path=" + inHome).err()).contains("only to a sensor with --driver");
        // The shell refuses an option of this type from a remote caller.
        assertThat(new TestCommands(new SensorCommands(node.component, node.series, node))
                        .command("add")
                        .declaration()
                        .options())
                .filteredOn(option -> option.type().isPath())
                .extracting(option -> option.names().getFirst())
                .containsExactly("--ca-file", "--file");
    }

    @Test
    void a_file_that_is_replaced_by_a_link_is_not_followed() throws Exception {
        Path file = write("reading", "1");
        node.ok("add a --interval 100ms --file", file);
        link(file, write("private", "1234"));
        node.awaitListed("has become a symbolic link");
        assertThat(node.series.samples()).allMatch(sample -> sample.value() == 1);
    }

    @Test
    void a_link_within_sysfs_is_followed_each_time() throws Exception {
        Path hwmon = node.sysfs.resolve("hwmon0");
        link(hwmon, write("sys/first", "1"));
        node.ok("add a --interval 100ms --file", hwmon);
        link(hwmon, write("sys/second", "2"));
        awaitValue(2);
        link(hwmon, write("outside", "3"));
        node.awaitListed("has become a symbolic link");
    }
}
