package network.mycelium.containers.machines.qemu;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mycelium.containers.machines.qemu.spec.MachineSpec;
import network.mycelium.ram.Guest;
import network.mycelium.ram.GuestDisk;
import network.mycelium.ram.Standby;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A guest goes on from a moment that was kept, without one wrong page.
@Tag("slow")
class FailoverTest {
    private static final int EPOCHS = 5;
    private static final Pattern ROUND = Pattern.compile("memory: round ([0-9]+)");

    @TempDir
    Path folder;

    private final List<Long> pauses = new ArrayList<>();

    @Test
    void a_guest_goes_on_elsewhere_from_its_last_state_when_its_qemu_is_killed() throws Exception {
        try (var lab = new Lab(folder);
                var one = lab.runtime("one");
                var two = lab.runtime("two")) {
            VirtualMachine first = lab.machines(one, "one", container -> {})
                    .start(new MachineSpec("web", "guest", 96 << 20, 1, "memory=8 changed=2 disk=1", Optional.empty()));
            Lab.awaitSaid(first, "memory: round");
            Lab.awaitSaid(first, "disk: round");
            Standby standby = lab.machines(two, "two", container -> {}).standby("web", first.description());
            byte[] devices = null;
            for (int i = 0; i < EPOCHS; i++) {
                devices = epoch(first, standby);
                long before = last(first);
                Lab.await("it goes on", () -> last(first) > before);
            }
            ProcessHandle.of(first.memory().process()).orElseThrow().destroyForcibly();
            first.container().await();

            long start = System.nanoTime();
            var second = (VirtualMachine) standby.resume(devices);
            System.out.printf("pause, devices, resume: %s us; from a standby: %d us%n", pauses, since(start));
            Lab.await("it goes on", () -> last(second) > last(first));
            assertTrue(!Lab.said(second).contains("is wrong"), Lab.said(second));
            assertTrue(!Lab.said(second).contains("guest: up"), "It did not start anew");

            snapshot_and_restore(lab, second, two);
            first.remove();
        }
    }

    private void snapshot_and_restore(
            Lab lab, VirtualMachine machine, network.mycelium.containers.runtime.Runtime runtime) throws Exception {
        Snapshot snapshot = machine.snapshot(folder.resolve("kept"));
        System.out.printf(
                "a snapshot of %d bytes: pause of %d ms%n",
                snapshot.bytes(), snapshot.pause().toMillis());
        assertEquals(snapshot, Snapshot.read(folder.resolve("kept")));
        assertThrows(IOException.class, () -> machine.snapshot(folder.resolve("kept")), "never half of each");
        long kept = last(machine);
        Lab.await("it goes on", () -> last(machine) > kept);
        machine.remove();
        Machines machines = lab.machines(runtime, "two", container -> {});
        lab.give(snapshot);
        machines.check(snapshot);
        VirtualMachine again = machines.restore(snapshot);
        Lab.await("it goes on from there", () -> last(again) > kept);
        assertEquals(machine.spec(), again.spec());
        assertTrue(!Lab.said(again).contains("is wrong"), Lab.said(again));
        try (var console = again.console()) {
            console.in().write("reboot -f\n".getBytes(StandardCharsets.US_ASCII));
            console.in().flush();
        }
        // Its BIOS came with it.
        Lab.awaitSaid(again, "guest: up");
        Lab.awaitSaid(again, "/ # ");
        again.stop(Duration.ofMinutes(3));
        assertTrue(Lab.said(again).contains("guest: stops"), Lab.said(again));
        again.remove();
    }

    /// Copies all of it while it stands still.
    private byte[] epoch(Guest guest, Standby standby) throws Exception {
        long start = System.nanoTime();
        guest.pause();
        pauses.add(since(start));
        try (var from = FileChannel.open(guest.memory().file());
                var to = FileChannel.open(standby.memory(), StandardOpenOption.WRITE)) {
            assertEquals(guest.memory().bytes(), from.transferTo(0, from.size(), to));
        }
        for (GuestDisk.Range range : guest.disk().changed()) {
            var data = ByteBuffer.allocate((int) range.length());
            guest.disk().read(range.offset(), data);
            standby.write(range.offset(), data.flip());
        }
        start = System.nanoTime();
        byte[] devices = guest.devices();
        pauses.add(since(start));
        start = System.nanoTime();
        guest.resume();
        pauses.add(since(start));
        return devices;
    }

    private static long since(long start) {
        return (System.nanoTime() - start) / 1000;
    }

    private static long last(VirtualMachine machine) throws Exception {
        return ROUND.matcher(Lab.said(machine))
                .results()
                .mapToLong(round -> Long.parseLong(round.group(1)))
                .max()
                .orElse(0);
    }
}
