package network.mycelium.containers.machines.qemu.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.mycelium.containers.machines.qemu.program.Qemu;
import network.mycelium.containers.machines.qemu.seed.CloudInit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HardwareTest {
    private static final Qemu TCG = new Qemu(Qemu.PROGRAM, "pc-i440fx-7.2", Qemu.TRANSLATION);
    private static final Qemu KVM = new Qemu(Qemu.PROGRAM, "pc-i440fx-10.0", "kvm");

    @TempDir
    Path temp;

    private static MachineSpec spec(String cpu, String accelerator, String... disks) {
        var hardware = new Hardware(cpu, Hardware.AUTO, accelerator, List.of(disks), "web");
        return new MachineSpec(
                "web", "debian", 64 << 20, 1, "", Optional.of(new CloudInit(List.of(), "", "1f")), hardware);
    }

    private static Description older() throws IOException {
        return Description.read("""
                {"name":"web","image":"debian","memory":67108864,"processors":1,"arguments":"",
                 "machine":"pc-i440fx-7.2","accelerator":"tcg"}""".getBytes(StandardCharsets.UTF_8));
    }

    private static List<String> values(Description description, String... options) throws IOException {
        List<String> words =
                CommandLine.of(description.with(KVM), description.spec(), Boot.of(Path.of("disk")), Optional.empty());
        return IntStream.range(1, words.size())
                .filter(i -> List.of(options).contains(words.get(i - 1)))
                .mapToObj(words::get)
                .toList();
    }

    @Test
    void a_snapshot_or_standby_of_an_older_version_keeps_its_devices_and_its_description() throws IOException {
        assertEquals(
                List.of(
                        "pc-i440fx-7.2",
                        "qemu64,+ssse3,+sse4.1,+sse4.2,+popcnt",
                        "memory-backend=ram",
                        "pvpanic",
                        "virtio-rng-pci",
                        "virtio-blk-pci,drive=disk,bootindex=1,rerror=stop,werror=stop",
                        "virtio-net-pci,netdev=network,romfile=,mac="
                                + older().spec().mac()),
                values(older(), "-machine", "-cpu", "-device"));
        assertTrue(older().text().endsWith("\"accelerator\":\"tcg\"}"), older().text());
        assertTrue(older().spec().resumesAs(spec("x86-64-v3", "auto")));
        assertFalse(older().spec().resumesAs(spec("x86-64-v3", "auto", "data")));
        assertFalse(spec("x86-64-v2", "auto").resumesAs(spec("x86-64-v3", "auto")));
    }

    @Test
    void current_hardware_suits_the_oldest_qemu_and_an_older_node_refuses_it() throws IOException {
        Description vm = Description.of(spec("x86-64-v3", "tcg", "data"), KVM);

        assertEquals(vm, Description.read(vm.bytes()));
        assertEquals(TCG, vm.with(TCG));
        assertFalse(vm.text().contains("\"accelerator\":\"tcg\",\"hardware"), vm.text());
        assertTrue(values(vm, "-cpu").getFirst().matches("qemu64,.*\\+aes,.*\\+avx2,.*,enforce"));
        List<String> devices = values(vm, "-device");
        assertEquals(
                List.of("virtio-blk-pci,drive=data0,serial=data,rerror=stop,werror=stop", "ramfb"),
                devices.subList(devices.size() - 2, devices.size()));
    }

    @Test
    void a_node_refuses_an_accelerator_that_it_lacks_and_a_guest_of_another_cpu_vendor() throws IOException {
        MachineSpec spec = spec("x86-64-v3", "kvm");
        assertEquals(
                "web runs with kvm, which does not work on this node",
                assertThrows(IOException.class, () -> Description.of(spec, TCG).with(TCG))
                        .getMessage());

        assertEquals(
                "kvm",
                Description.read(Description.of(spec, KVM).bytes()).with(KVM).accelerator());
        var foreign = new Description(spec, "pc-i440fx-7.2", "kvm", "OtherVendor");
        String why = assertThrows(IOException.class, () -> foreign.with(KVM)).getMessage();
        assertTrue(why.startsWith("web booted on the CPU OtherVendor, and cannot resume on "), why);
    }

    @Test
    void a_description_cannot_add_arguments_to_qemu() {
        String text = Description.of(spec("x86-64-v3", "auto", "data"), TCG).text();
        for (String value : List.of("x86-64-v3", "data")) {
            byte[] changed = text.replace('"' + value + '"', "\"a,b=c\"").getBytes(StandardCharsets.UTF_8);
            assertThrows(IOException.class, () -> Description.read(changed));
        }
    }

    @Test
    void uefi_is_chosen_for_a_gpt_disk_without_boot_code() throws IOException {
        Hardware auto = spec("x86-64-v3", "auto").hardware();
        Path disk = temp.resolve("disk");
        byte[] sector = new byte[512];
        assertFalse(Uefi.isUsed(auto, Boot.of(Files.write(disk, sector))));
        sector[450] = (byte) 0xee;
        assertTrue(Uefi.isUsed(auto, Boot.of(Files.write(disk, sector))));
        assertFalse(Uefi.isUsed(Hardware.LEGACY, Boot.of(disk)));
        sector[0] = (byte) 0xeb;
        assertFalse(Uefi.isUsed(auto, Boot.of(Files.write(disk, sector))));
    }
}
