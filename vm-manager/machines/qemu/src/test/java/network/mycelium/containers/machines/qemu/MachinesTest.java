package network.mycelium.containers.machines.qemu;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import network.mycelium.containers.machines.qemu.program.Qemu;
import network.mycelium.containers.machines.qemu.seed.CloudInit;
import network.mycelium.containers.machines.qemu.spec.Description;
import network.mycelium.containers.machines.qemu.spec.Hardware;
import network.mycelium.containers.machines.qemu.spec.MachineSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachinesTest {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir
    Path folder;

    private static MachineSpec spec(String name, String arguments) {
        var init = new CloudInit(List.of("ssh-ed25519 AAAA somebody"), "#cloud-config\npackages: [nginx]\n");
        var hardware = new Hardware("x86-64-v3", "bios", "auto", List.of(), name);
        return new MachineSpec(name, "guest", 96 << 20, 1, arguments, Optional.of(init), hardware);
    }

    @Test
    @Tag("slow")
    void a_machine_runs_on_without_its_node_is_taken_over_and_ends_by_its_button() throws Exception {
        try (var lab = new Lab(folder)) {
            runs(lab);
            Lab.await(
                    "nothing is left of it: " + lab.remains(),
                    () -> lab.remains().isEmpty());
        }
    }

    @Test
    @Tag("slow")
    void the_display_adds_no_video_memory_to_a_checkpoint() throws Exception {
        try (var lab = new Lab(folder);
                var runtime = lab.runtime("one")) {
            Machines machines = lab.machines(runtime, "one", container -> {});
            var sizes = new ArrayList<Integer>();
            for (var hardware : List.of(Hardware.LEGACY, new Hardware("x86-64-v3", "bios", "auto", List.of(), "web"))) {
                VirtualMachine machine =
                        machines.start(new MachineSpec("web", "guest", 96 << 20, 1, "", Optional.empty(), hardware));
                machine.pause();
                sizes.add(machine.devices().length);
                machine.remove();
            }
            assertTrue(sizes.getLast() - sizes.getFirst() < 64 << 10, sizes.toString());
        }
    }

    @Test
    void a_cpu_model_that_the_host_cannot_provide_is_refused() {
        var settings = Lab.settings(folder);
        String why = assertThrows(
                        IOException.class, () -> Lab.QEMU.checkCpu("x86-64-v4", folder.resolve("trial"), settings))
                .getMessage();
        assertTrue(why.startsWith("This node cannot provide the CPU model x86-64-v4 with tcg: "), why);
        assertTrue(why.contains("features"), why);
    }

    @Test
    void a_qemu_that_exits_says_why_and_leaves_nothing() throws Exception {
        try (var lab = new Lab(folder);
                var runtime = lab.runtime("one")) {
            var other = new Qemu(Qemu.PROGRAM, "pc-i440fx-1.99", Qemu.TRANSLATION);
            Machines machines = lab.machines(runtime, "one", other, container -> {});
            var older = new MachineSpec("web", "guest", 96 << 20, 1, "", Optional.empty());

            String why =
                    assertThrows(IOException.class, () -> machines.start(older)).getMessage();
            assertTrue(why.startsWith("web does not run: qemu-system-x86_64: unsupported machine type"), why);
            assertEquals(List.of(), runtime.containers());
            assertTrue(Files.notExists(folder.resolve("one-m/web")));
        }
    }

    @Test
    void an_interrupted_start_or_removal_leaves_nothing_in_the_way_of_the_next() throws Exception {
        try (var lab = new Lab(folder);
                var runtime = lab.runtime("one")) {
            var first = new AtomicBoolean(true);
            Machines machines = lab.machines(runtime, "one", _ -> {
                if (first.getAndSet(false)) {
                    Thread.currentThread().interrupt();
                }
            });

            assertThrows(IOException.class, () -> machines.start(spec("web", "")));
            assertTrue(Thread.interrupted());
            assertEquals(List.of(), runtime.containers());

            VirtualMachine machine = machines.start(spec("web", ""));
            Thread.currentThread().interrupt();
            machine.remove();
            assertTrue(Thread.interrupted());
            assertEquals(List.of(), runtime.containers());
            assertTrue(Files.notExists(folder.resolve("one-m/web")));
        }
    }

    @Test
    void a_standby_with_a_malformed_machine_type_is_refused() throws Exception {
        try (var lab = new Lab(folder);
                var runtime = lab.runtime("one")) {
            Machines machines = lab.machines(runtime, "one", container -> {});
            byte[] description = new Description(spec("web", ""), "riscv-virt-x", Qemu.TRANSLATION, "").bytes();

            assertThrows(IOException.class, () -> machines.standby("web", description));
        }
    }

    private static void runs(Lab lab) throws Exception {
        long process;
        try (var runtime = lab.runtime("one")) {
            VirtualMachine machine =
                    lab.machines(runtime, "one", container -> {}).start(spec("web", "disk=2"));
            Lab.awaitSaid(machine, "disk: round");
            process = machine.memory().process();
            machine.leave();
            runtime.leave();
        }
        var events = new CopyOnWriteArrayList<MachineEvent>();
        try (var runtime = lab.runtime("one")) {
            Machines machines = lab.machines(runtime, "one", container -> {});
            machines.listen(events::add);
            VirtualMachine machine = machines.adopt("web");
            assertEquals(process, machine.memory().process());
            try (var console = machine.console()) {
                String look = "mount -t vfat /dev/vdb /mnt && cat /mnt/* && findfs LABEL=cidata && echo $((40 + 2))\n";
                console.in().write(look.getBytes(StandardCharsets.UTF_8));
                console.in().flush();
                Lab.awaitSaid(machine, "42\r\n");
                for (String part : List.of(
                        "\"local-hostname\":\"web\"",
                        "AAAA somebody",
                        "packages: [nginx]",
                        "#cloud-boothook",
                        "/dev/vdb")) {
                    assertTrue(Lab.said(machine).contains(part), part + " is not in " + Lab.said(machine));
                }
            }
            machine.stop(PATIENCE);
            assertTrue(Lab.said(machine).contains("guest: stops"), Lab.said(machine));
            assertTrue(!Lab.said(machine).contains("is wrong"), Lab.said(machine));
            Lab.await(
                    "its end is told",
                    () -> events.stream()
                            .map(MachineEvent::kind)
                            .toList()
                            .containsAll(List.of(MachineEvent.Kind.SHUT_DOWN, MachineEvent.Kind.ENDED)));
            machine.remove();
        }
    }
}
