package network.mycelium.containers.machines.qemu.seed;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.node.command.Json;

/// What a system with cloud-init makes of itself when it starts first. It comes on a small disk (the data source
/// NoCloud), the same on each node.
///
/// @param keys of SSH, a line each, for the image's usual user
/// @param userData as `#cloud-config` or a script; may be empty
/// @param instance part of the instance ID; cloud-init applies keys and user data again when it changes. May be empty
public record CloudInit(List<String> keys, String userData, String instance) {
    private static final int LONGEST = 256 << 10;
    /// By this label cloud-init finds the disk.
    private static final String LABEL = "cidata";
    /// A guest's system clock stops while the VM is paused, and its RTC does not. This only steps the clock forward.
    /// A guest may have cached the disk, so a change of this text requires new virtual hardware.
    private static final String CLOCK = """
            #cloud-boothook
            #!/bin/sh
            [ ! -e /run/mycelium-clock ] || exit 0
            cat >/run/mycelium-clock <<'LOOP'
            while read -r rtc </sys/class/rtc/rtc0/since_epoch; do
              [ "$rtc" -le $(($(date +%s) + 1)) ] || date -s "@$rtc" >/dev/null
              sleep 1
            done
            LOOP
            systemd-run --quiet --no-block --unit mycelium-clock -p DefaultDependencies=no \\
              /bin/sh /run/mycelium-clock 2>/dev/null || setsid sh /run/mycelium-clock </dev/null >/dev/null 2>&1 &
            """;

    public CloudInit {
        keys = List.copyOf(keys);
        if (userData.length() + keys.stream().mapToInt(String::length).sum() > LONGEST) {
            throw new IllegalArgumentException("SSH keys and user data are limited to 256 KiB");
        }
    }

    public CloudInit(List<String> keys, String userData) {
        this(keys, userData, "");
    }

    /// The disk of a VM with the hardware of older versions, whose bytes must stay the same.
    public byte[] disk(String machine) {
        return FatDisk.of(LABEL, files(machine, machine));
    }

    /// A disk that also has vendor data, which corrects the guest's clock after pauses.
    public byte[] disk(String machine, String hostname) {
        Map<String, byte[]> files = files(machine, hostname);
        // Only netplan matches interfaces by a pattern. Without this file, cloud-init uses DHCP on the first one.
        files.remove("network-config");
        files.put("vendor-data", bytes(CLOCK));
        return FatDisk.of(LABEL, files);
    }

    private Map<String, byte[]> files(String machine, String hostname) {
        // JSON is YAML, too, and knows how to quote.
        var metaData = new LinkedHashMap<String, Object>();
        metaData.put("instance-id", instance.isEmpty() ? machine : machine + "-" + instance);
        metaData.put("local-hostname", hostname);
        metaData.put("public-keys", keys);
        var card = Map.of("match", Map.of("name", "e*"), "dhcp4", true);
        var network = Map.of("version", 2, "ethernets", Map.of("all", card));
        var files = new LinkedHashMap<String, byte[]>();
        files.put("meta-data", bytes(Json.write(metaData)));
        files.put("user-data", bytes(userData.isEmpty() ? "#cloud-config\n" : userData));
        files.put("network-config", bytes(Json.write(network)));
        return files;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
