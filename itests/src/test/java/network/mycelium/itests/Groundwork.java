package network.mycelium.itests;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;

/// What a page takes for granted and does not show: commands that are given before the first block under a heading.
final class Groundwork {
    private static final String UP = "mycelium up";
    private static final String INIT = "mycelium init --network-name first --no-recovery";

    /// Always the same bytes, so that they have the CIDs that the pages show.
    private static final String PHOTOS = """
            mkdir -p ~/photos/summer /media/stick && cd ~/photos
            echo 'Photos of the valley' >readme.txt
            seq 1 400000 | head -c 1843200 >valley.jpg
            seq 400000 600000 | head -c 900000 >summer/lake.jpg""";

    private static final String PASSPHRASE = """
            mkdir -p /var/backups/mycelium /etc/mycelium
            echo 'a long way to the cellar' >/etc/mycelium/backup-passphrase""";

    private static final String LOSS = """
            process=$(mycelium node status | awk '$1 == "process" { print $2 }')
            kill -KILL "$process" && tail -s 0.1 --pid "$process" -f /dev/null && rm -r ~/.mycelium/node""";

    private static final String CODES = """
            mkdir -p /safe /usb && mycelium init --network-name first --recovery-file /safe/codes
            split -l 1 -a 1 --numeric-suffixes=1 /safe/codes /safe/code""";

    private static final Map<String, List<String>> BY_HEADING = Map.ofEntries(
            entry("docs/keys.md#Add an operator", List.of(UP, CODES, join("bob"), join("carol"), join("dave"))),
            entry("docs/keys.md#An operator's key is lost or stolen", List.of(stop("carol"))),
            entry("docs/keys.md#Remove an operator", List.of("mycelium network charter | grep -E '^version +4$'")),
            entry(
                    "docs/keys.md#The only founder's key is lost",
                    List.of(
                            "mycelium --home /tmp/cabin init --network-name cabin --recovery-file /safe/cabin.codes",
                            "mycelium --home /tmp/cabin invite | mycelium --home /tmp/porch join - --name porch",
                            stop("cabin"))),
            entry(
                    "docs/keys.md#Sign without syncing",
                    List.of(stop("porch"), stop("anew"), "mycelium --home /tmp/anew up")),
            entry("docs/ipfs.md#IPFS storage", List.of(UP, INIT, PHOTOS)),
            entry("ipfs-bundle/README.md#ipfs", List.of(UP, PHOTOS, "mycelium component load ipfs")),
            entry(
                    "docs/spores.md#Start the store",
                    List.of(UP, INIT, join("alder"), join("oak"), "mkdir -p /var/backups")),
            entry(
                    "docs/spores.md#When the majority is lost",
                    List.of(
                            stop("alder"),
                            stop("oak"),
                            "mycelium node health 2>&1 | grep 'no majority.*: alder, oak'")),
            entry("docs/node-backup.md#Back up a node", List.of(UP, INIT, PASSPHRASE)),
            entry("docs/node-backup.md#Restore a node", List.of(LOSS)),
            entry(
                    "docs/dashboard.md#Open the dashboard",
                    List.of(UP, "mycelium node config network.mycelium.http port=0")));

    private Groundwork() {}

    private static String join(String name) {
        return "mycelium invite | mycelium --home /tmp/%1$s join - --name %1$s".formatted(name);
    }

    private static String stop(String name) {
        return "mycelium --home /tmp/%s node stop".formatted(name);
    }

    static List<String> of(String page, String heading) {
        return BY_HEADING.getOrDefault(page + "#" + heading, List.of());
    }
}
