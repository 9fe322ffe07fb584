package network.mycelium.containers.runtime.supervise;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import network.mycelium.containers.runtime.Lab;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ContainerHostTest {
    @TempDir
    Path folder;

    /// Two nodes, each on a file system of its own, may have homes of one name, and then one control group.
    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void who_ends_does_not_wait_for_containers_of_others() throws Exception {
        var lab = new Lab(folder);
        ContainerHost machine = ContainerHost.at(folder.resolve("home"), lab.settings());
        Path other = machine.cgroups().folder("memory", machine.group("other"));
        Files.createDirectories(other);
        try {
            machine.remove(Duration.ofHours(1));
            assertTrue(Files.exists(other));
            assertFalse(Files.exists(machine.state()));
        } finally {
            Files.delete(other);
            Files.delete(other.getParent());
        }
    }
}
