package network.mycelium.component.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import network.mycelium.component.Change.Kind;
import network.mycelium.component.ComponentException;
import network.mycelium.component.Plan;
import network.mycelium.component.provider.plan.Planner;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;

/// Random loads, updates, rollbacks, unloads and restarts over random graphs of apis, libraries and fragments, each in
/// four releases. [RunningNode] checks plan, journal and wiring after each step.
class RandomGraphTest {
    private static final List<String> RELEASES = List.of("1.0.0", "1.0.1", "1.1.0", "2.0.0");
    /// The second release changes an api under the same package version.
    private static final List<String> PACKAGE_VERSIONS = List.of("1.0", "1.0", "1.1", "2.0");
    private static final List<String> PROVIDER_RANGES = List.of("[1.0,1.1)", "[1.0,1.1)", "[1.1,1.2)", "[2.0,2.1)");
    private static final List<String> USER_RANGES = List.of("[1.0,2)", "[1.0,3)", "[1.1,2)", "[2.0,3)");
    private static final List<String> COMPONENTS = List.of("p0", "p1", "c0", "c1", "c2", "f0", "f1", "lib1", "solo");
    private static final List<String> LIBRARIES = List.of("lib0", "lib1", "lib2", "api0", "api1");
    private static final int STEPS = 12;

    @TempDir
    Path temp;

    @Test
    void changes_keep_every_service_callable_and_restart_only_what_is_related() {
        Seeds.each(2, this::run);
    }

    @Test
    @Tag("slow")
    void the_same_holds_for_many_graphs() {
        Seeds.each(40, this::run);
    }

    private void run(long seed) {
        var random = new Random(new Random(seed).nextLong());
        List<String> history = new ArrayList<>();
        try (var node = new RunningNode(Files.createTempDirectory(temp, "node"))) {
            for (int release = 0; release < RELEASES.size(); release++) {
                node.publish(release(random, release));
                for (int step = 0; step < STEPS; step++) {
                    step(node, random, release, history);
                }
            }
            node.restart();
            callAll(node);
            assertThat(history).anyMatch(line -> line.contains("install"));
        } catch (Exception | AssertionError e) {
            throw new AssertionError(String.join("\n", history) + "\n" + e, e);
        }
    }

    private static TestBundle[] release(Random random, int release) {
        String version = RELEASES.get(release);
        List<TestBundle> all = new ArrayList<>();
        for (String name : LIBRARIES) {
            String exported = PACKAGE_VERSIONS.get(release);
            boolean depends = !name.equals("lib0") && random.nextBoolean();
            TestBundle library =
                    Bundles.library(name, version, exported + (depends && random.nextBoolean() ? ";uses:=lib0" : ""));
            if (depends) {
                library.add("Import-Package", Bundles.imports("lib0", range(random, release)));
            }
            if (random.nextInt(4) == 0) {
                library.add("Import-Package", Bundles.imports(name, PROVIDER_RANGES.get(release)));
            }
            all.add(library);
        }
        for (int i = 0; i < 2; i++) {
            TestBundle provider = Bundles.provider("p" + i, version, "api" + i, PROVIDER_RANGES.get(release));
            if (i == 1 && random.nextBoolean()) {
                provider.add("Import-Package", Bundles.imports("api0", range(random, release)))
                        .needs("api0.Type");
            }
            if (random.nextInt(5) == 0) {
                provider.header("Bundle-SymbolicName", "p" + i + ";singleton:=true");
            }
            if (release > 0 && random.nextInt(6) == 0) {
                provider.header("Test-Refuses", "api" + i + ".Type");
            }
            all.add(withLibraries(provider, random, release));
            TestBundle fragment = Bundles.fragment("f" + i, version, i == 0 ? "lib2" : "c0");
            all.add(random.nextBoolean() ? fragment.add("Export-Package", "f" + i) : fragment);
        }
        for (int i = 0; i < 3; i++) {
            TestBundle consumer = Bundles.consumer("c" + i, version, "api" + i % 2, range(random, release));
            if (i > 0 && random.nextInt(6) == 0) {
                consumer.add("Import-Package", "f0");
            }
            all.add(withLibraries(consumer, random, release));
        }
        all.add(TestBundle.component("solo", version));
        return all.toArray(TestBundle[]::new);
    }

    private static String range(Random random, int release) {
        return USER_RANGES.get(random.nextInt(Math.max(2, release + 1)));
    }

    private static TestBundle withLibraries(TestBundle bundle, Random random, int release) {
        for (String library : List.of("lib0", "lib1", "lib2")) {
            String range = range(random, release);
            switch (random.nextInt(7)) {
                case 0, 1 -> bundle.add("Import-Package", Bundles.imports(library, range));
                case 2 -> bundle.add("Import-Package", Bundles.imports(library, range) + ";resolution:=optional");
                case 3 -> bundle.add("Require-Bundle", library + ";bundle-version=\"" + range + "\"");
                default -> {}
            }
        }
        return bundle;
    }

    private static void step(RunningNode node, Random random, int release, List<String> history) throws Exception {
        String component = COMPONENTS.get(random.nextInt(COMPONENTS.size()));
        String library = LIBRARIES.get(random.nextInt(LIBRARIES.size()));
        boolean isLoaded = node.bench.changes.set().components().values().stream()
                .anyMatch(c -> c.name().equals(component));
        int choice = random.nextInt(12);
        if (choice == 0) {
            history.add("restart");
            node.restart();
        } else if (choice <= 2 && release > 0) {
            update(node, library, random.nextBoolean(), history);
        } else if (!isLoaded) {
            change(node, Kind.LOAD, component + "@" + RELEASES.get(random.nextInt(release + 1)), history);
        } else if (choice <= 8) {
            update(node, component, random.nextBoolean(), history);
        } else {
            change(node, choice == 9 ? Kind.UNLOAD : Kind.ROLLBACK, component, history);
        }
        callAll(node);
    }

    private static void update(RunningNode node, String name, boolean undone, List<String> history) throws Exception {
        Map<String, Set<String>> before = node.wiring();
        Set<String> components = node.bench.changes.set().components().keySet();
        Plan plan = change(node, Kind.UPDATE, name, history);
        if (undone && plan != null && !plan.changesNoBundle()) {
            callAll(node);
            assertThat(change(node, Kind.ROLLBACK, name, history)).isNotNull();
            assertThat(node.wiring()).as("after a rollback").isEqualTo(before);
            assertThat(node.bench.changes.set().components().keySet()).isEqualTo(components);
        }
    }

    /// @return null if the change was refused or undone
    private static Plan change(RunningNode node, Kind kind, String spec, List<String> history) throws Exception {
        Map<String, Set<String>> before = node.wiring();
        Set<String> related = names(node.bench.changes.set(), spec);
        NodeSet earlier = node.bench.changes.set();
        history.removeIf(line -> line.startsWith("wiring"));
        history.add("wiring " + before);
        history.add(kind + " " + spec);
        try {
            node.bench.draft(kind, spec);
        } catch (ComponentException e) {
            history.add("  refused: " + e.getMessage());
            return null;
        }
        try {
            Plan plan = node.change(kind, spec);
            history.add("  install " + plan.install() + ", remove " + plan.stop() + ", restart " + plan.restart());
            related.addAll(names(node.bench.changes.set(), spec));
            for (var component : earlier.components().values()) {
                Set<String> names = names(earlier, component.key());
                if (!names.removeAll(related)) {
                    assertThat(plan.restart()).as("unrelated").doesNotContain(earlier.id(component.root()));
                }
            }
            assertThat(plan.restart()).isSubsetOf(affected(before, node.wiring()));
            return plan;
        } catch (ComponentException e) {
            history.add("  " + e.getMessage());
            // Only a faulty provider fails once a change is planned.
            assertThat(e).hasMessageContaining("IllegalStateException: found api");
            return null;
        }
    }

    /// The symbolic names of a bundle and of all that it needs as a component.
    private static Set<String> names(NodeSet set, String spec) {
        String name = spec.split("@", -1)[0];
        Set<String> names = new HashSet<>(Set.of(name));
        set.bundles().keySet().stream()
                .filter(digest ->
                        set.running().contains(digest) && set.id(digest).startsWith(name + " "))
                .forEach(digest -> collect(set, digest, names, new HashSet<>()));
        return names;
    }

    private static void collect(NodeSet set, String digest, Set<String> names, Set<String> seen) {
        if (seen.add(digest)) {
            names.add(set.bundles().get(digest).symbolicName());
            set.links().get(digest).forEach(link -> collect(set, link.provider(), names, seen));
            set.links()
                    .forEach((other, links) -> links.stream()
                            .filter(link -> link.provider().equals(digest)
                                    && link.capability().startsWith("osgi.wiring.host"))
                            .forEach(link -> collect(set, other, names, seen)));
        }
    }

    /// The bundles whose wires or fragments differ, and those that were wired to them.
    private static Set<String> affected(Map<String, Set<String>> before, Map<String, Set<String>> after) {
        Set<String> affected = new TreeSet<>(before.keySet());
        affected.addAll(after.keySet());
        affected.removeIf(
                bundle -> before.containsKey(bundle) && before.get(bundle).equals(after.get(bundle)));
        for (int size = -1; size != affected.size(); ) {
            size = affected.size();
            for (var wiring : List.of(before, after)) {
                wiring.forEach((bundle, wires) -> wires.forEach(wire -> {
                    String provider = wire.replaceFirst(".* from ", "");
                    if (affected.contains(provider)) {
                        affected.add(bundle);
                    } else if (wire.startsWith("osgi.wiring.host") && affected.contains(bundle)) {
                        affected.add(provider);
                    }
                }));
            }
        }
        return affected;
    }

    /// Every bundle that needs a service calls it, and loads each imported class from where it is wired to.
    private static void callAll(RunningNode node) throws Exception {
        Map<String, Set<String>> wiring = node.wiring();
        for (Bundle bundle : node.bench.installed.all().values()) {
            String id = Planner.id(bundle);
            String needs = String.valueOf(bundle.getHeaders().get("Require-Capability"));
            for (String api : List.of("api0", "api1")) {
                if (needs.contains(api)) {
                    assertThat(node.call(id, api)).as("%s calls %s", id, api).isNotEmpty();
                }
            }
            for (String wire : wiring.get(id)) {
                if (wire.matches("osgi.wiring.package=(lib|api).*")) {
                    String[] parts = wire.split("=| from ", -1);
                    assertThat(node.source(id, parts[1])).isEqualTo(parts[2]);
                }
            }
        }
    }
}
