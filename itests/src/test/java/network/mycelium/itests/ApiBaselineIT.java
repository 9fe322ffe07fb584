package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import aQute.bnd.version.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Bundles that were compiled against a release work with every later one. `bnd/baseline/` has a listing of each
/// exported
/// package. An addition requires a higher minor version and a new listing, which `-Dapi.record=true` writes. What bnd
/// judges a break fails whatever the version, and is never recorded.
@Tag("core")
@Tag("smoke")
class ApiBaselineIT {
    private static final Path LISTINGS = ForeignPeers.checkout().resolve("bnd/baseline");

    @Test
    void no_exported_package_differs_from_its_recorded_listing() throws Exception {
        List<String> complaints = new ArrayList<>();
        Map<String, ExportedPackage> exported = exported();
        assertThat(exported).hasSizeGreaterThan(7);
        for (ExportedPackage current : exported.values()) {
            Path file = LISTINGS.resolve(current.name() + ".txt");
            String listing = Files.exists(file) ? Files.readString(file) : "";
            String complaint = listing.isEmpty()
                    ? current.name() + " has no listing in bnd/baseline"
                    : current.complaint(ExportedPackage.parse(listing));
            if (Boolean.getBoolean("api.record") && (complaint.isEmpty() || listing.isEmpty())) {
                Files.writeString(file, current.text());
            } else if (!complaint.isEmpty()) {
                complaints.add(complaint);
            } else if (!listing.equals(current.text())) {
                complaints.add(current.name() + " has a version that fits, but its listing is older");
            }
        }
        for (Path file : listings()) {
            String name = file.getFileName().toString().replaceFirst("\\.txt$", "");
            if (!exported.containsKey(name)) {
                complaints.add(name + " is no longer exported, and bundles import it: export it again");
            }
        }
        assertThat(complaints)
                .as("raise @Version in package-info.java where it is said, then record with -Dapi.record=true")
                .isEmpty();
    }

    @Test
    void a_removed_method_fails_whatever_the_version_and_an_added_one_asks_for_a_minor() throws Exception {
        ExportedPackage current = exported().get("network.mycelium.storage");
        assertThat(current.complaint(current)).isEmpty();

        List<String> lines = new ArrayList<>(current.text().lines().toList());
        int method = lines.indexOf(lines.stream()
                .filter(line -> line.contains(" METHOD "))
                .findFirst()
                .orElseThrow());
        String line = lines.remove(method);
        while (lines.get(method).indexOf(lines.get(method).strip()) > line.indexOf(line.strip())) {
            lines.remove(method);
        }
        ExportedPackage without = ExportedPackage.parse(String.join("\n", lines) + "\n");

        for (Version version : List.of(current.version(), new Version(2, 0, 0))) {
            assertThat(new ExportedPackage(current.name(), version, without.tree()).complaint(current))
                    .contains("which no version permits", "REMOVED METHOD");
        }
        assertThat(new ExportedPackage(current.name(), new Version(2, 0, 0), current.tree()).complaint(current))
                .contains("must keep major version 1");
        assertThat(current.complaint(without)).containsPattern("MINOR change, version 1\\.[1-9]\\d*\\.0 at least");
    }

    @Test
    void a_listing_reads_as_it_was_written() throws Exception {
        for (ExportedPackage current : exported().values()) {
            assertThat(ExportedPackage.parse(current.text()).text()).isEqualTo(current.text());
        }
    }

    private static List<Path> listings() throws IOException {
        try (Stream<Path> files = Files.list(LISTINGS)) {
            return files.filter(file -> file.getFileName().toString().matches("network\\..*\\.txt"))
                    .toList();
        }
    }

    private static Map<String, ExportedPackage> exported() throws Exception {
        Map<String, ExportedPackage> exported = new TreeMap<>();
        try (Stream<Path> files = Files.walk(Core.dist())) {
            for (Path jar : files.filter(file -> file.getFileName().toString().matches(".*\\.api-[0-9].*\\.jar"))
                    .toList()) {
                ExportedPackage.of(jar).forEach(each -> exported.put(each.name(), each));
            }
        }
        return exported;
    }
}
