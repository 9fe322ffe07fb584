package network.mycelium.itests;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingLong;
import static org.assertj.core.api.Assertions.assertThat;

import aQute.bnd.header.Parameters;
import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.library.dependencies.SliceRule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Who may know whom: the rules of ARCHITECTURE.md, checked on the classes and the manifest of every bundle and
/// library of the build. A new module is covered without an entry here.
@Tag("core")
@Tag("smoke")
class ArchitectureIT {
    private static final List<BuiltModule> MODULES = modules();

    private static final JavaClasses CLASSES = classes();

    /// What bundles export; all else is of one bundle alone.
    private static final Set<String> EXPORTED = exported();

    /// Its bundles are plain Java that others embed: it makes nodes of the cores of all layers.
    private static final String SIMULATION = "simulation";

    /// The only component that embeds the simulation.
    private static final String SIMULATOR = "network.mycelium.mycorrhiza.provider.simulate";

    /// Plain Java that whoever wants it embeds.
    private static final Predicate<String> TOOLS =
            name -> name.matches("network\\.mycelium\\.(files|backup|tar|support(\\..*)?)");

    /// Each capability's algorithms, without OSGi.
    private static final Predicate<String> CORE = name -> name.matches("network\\.mycelium\\.\\w+\\.core(\\..*)?");

    /// The modules that have a cycle between their own packages. Do not add to them.
    private static final List<String> KNOWN_CYCLES = List.of("containers.runtime", "shell.provider", "spores.provider");

    private static List<BuiltModule> modules() {
        try {
            return BuiltModule.all(ForeignPeers.checkout());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JavaClasses classes() {
        // Of what is known it is enough to know the name.
        ArchConfiguration.get().setResolveMissingDependenciesFromClassPath(false);
        try {
            return new ClassFileImporter().importPaths(BuiltModule.allClasses(ForeignPeers.checkout()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Set<String> exported() {
        Set<String> exported = new HashSet<>();
        MODULES.forEach(module -> exported.addAll(module.exports()));
        exported.removeIf(name -> !Layers.isOurs(name));
        return exported;
    }

    @Test
    void an_api_knows_the_jdk_osgis_annotations_and_apis() {
        assertThat(broken(EXPORTED::contains, to -> {
                    boolean known = isJdk(to)
                            || to.startsWith("org.osgi.annotation.")
                            || to.equals("org.osgi.resource")
                            || EXPORTED.contains(to);
                    return known ? null : "an api knows the JDK, OSGi's annotations and other apis alone";
                }))
                .isEmpty();
    }

    @Test
    void nobody_knows_what_another_capability_keeps_to_itself() {
        assertThat(brokenBetween((from, to) -> EXPORTED.contains(to)
                                || CORE.test(to)
                                || TOOLS.test(to)
                                || to.equals("network.mycelium.wire")
                                || to.equals("network.mycelium.repository.blob")
                                || (from.equals(SIMULATOR)
                                        && Layers.capability(to).equals(SIMULATION))
                        ? null
                        : "is private to " + Layers.capability(to) + "; use its api"))
                .isEmpty();
    }

    @Test
    void nobody_looks_upward() {
        assertThat(brokenBetween((from, to) -> Layers.mayKnow(Layers.capability(from), Layers.capability(to))
                        ? null
                        : Layers.capability(to) + " is not below " + Layers.capability(from)))
                .isEmpty();
    }

    @Test
    void a_core_is_handed_its_clock_chance_network_and_threads() {
        assertThat(broken(
                        CORE,
                        to -> to.startsWith("org.osgi.") && !to.startsWith("org.osgi.annotation.")
                                ? "a core is plain Java"
                                : null))
                .isEmpty();
        Set<String> broken = new TreeSet<>();
        for (JavaClass type : CLASSES) {
            if (!CORE.test(type.getPackageName())) {
                continue;
            }
            for (JavaAccess<?> access : type.getAccessesFromSelf()) {
                String target = access.getTargetOwner().getName() + "." + access.getName();
                boolean seeded = !access.getTarget().getFullName().endsWith("()");
                if (target.matches("java\\.lang\\.System\\.(nanoTime|currentTimeMillis)"
                                + "|java\\.time\\.\\w+\\.now|java\\.time\\.Clock\\.system.*"
                                + "|java\\.lang\\.Thread\\.(<init>|start|startVirtualThread|ofVirtual|ofPlatform|sleep)"
                                + "|java\\.util\\.concurrent\\.Executors\\..*"
                                + "|java\\.net\\.(Server)?Socket\\.<init>|java\\.nio\\.channels\\..*\\.open")
                        || target.equals("java.util.Random.<init>") && !seeded
                        || target.equals("java.security.SecureRandom.<init>")
                        || target.matches("network\\.mycelium\\.support\\.(loop|driver|gossip|web)\\..*")
                        || target.startsWith("java.util.concurrent.ThreadLocalRandom.")) {
                    broken.add(access.getDescription() + ": have it handed in");
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    /// Whatever bundle is broken or missing, there is a shell; and no bundle needs an entry in it.
    @Test
    void the_shell_knows_no_capability() {
        assertThat(broken(
                        from -> from.startsWith("network.mycelium.shell."),
                        to -> !Layers.isOurs(to)
                                        || to.startsWith("network.mycelium.shell")
                                        || to.equals("network.mycelium.node.command")
                                        || to.equals("network.mycelium.node.health")
                                        || to.equals("network.mycelium.node.login")
                                        || to.equals("network.mycelium.node.text")
                                        || to.equals("network.mycelium.support.deadline")
                                        || to.equals("network.mycelium.support.web")
                                ? null
                                : "the shell knows what bundles bring, and no bundle"))
                .isEmpty();
        // Orders and RemoteShell name types of the network, which the shell's api can do without.
        assertThat(MODULES)
                .filteredOn(module -> module.name().equals("network.mycelium.shell.api"))
                .singleElement()
                .satisfies(api -> assertThat(new Parameters(api.headers().getValue("Import-Package")).asMapMap())
                        .allSatisfy((name, clause) -> assertThat(!Layers.isOurs(name)
                                        || name.equals("network.mycelium.node.command")
                                        || "optional".equals(clause.get("resolution:")))
                                .as(name)
                                .isTrue()));
    }

    @Test
    void the_launcher_knows_the_framework_alone() {
        assertThat(broken(
                        from -> from.startsWith("network.mycelium.launcher"),
                        to -> isJdk(to)
                                        || to.startsWith("org.osgi.framework")
                                        || to.startsWith("org.apache.felix.framework")
                                        || to.startsWith("network.mycelium.launcher")
                                        || to.equals("network.mycelium.node.text")
                                        || TOOLS.test(to)
                                ? null
                                : "the launcher knows the JDK and the framework alone"))
                .isEmpty();
    }

    @Test
    void packages_form_no_cycle() {
        SliceRule rule = slices().matching("network.mycelium.(**)").should().beFreeOfCycles();
        for (String known : KNOWN_CYCLES) {
            var inside = JavaClass.Predicates.resideInAPackage("network.mycelium." + known + "..");
            rule = rule.ignoreDependency(inside, inside);
        }
        // Both packages are exported, so their types cannot move.
        rule.ignoreDependency(
                        JavaClass.Predicates.resideInAPackage("network.mycelium.component.state"),
                        JavaClass.Predicates.resideInAPackage("network.mycelium.component"))
                .check(CLASSES);
    }

    @Test
    void no_module_has_more_than_20000_lines() throws IOException {
        assertThat(ProductSource.all().stream()
                        .collect(groupingBy(
                                ProductSource::module,
                                summingLong(source -> source.text().lines().count()))))
                .allSatisfy((module, lines) -> assertThat(lines).as(module).isLessThanOrEqualTo(20_000));
    }

    /// The exceptions cannot be renamed: one of each pair is part of a container's ID, and the other is written to its
    /// spec file.
    @Test
    void no_name_stands_for_two_classes_of_one_capability() throws IOException {
        assertThat(repeated(ProductSource.all().stream()
                        .map(source -> source.packageName().split("\\.")[2] + ": " + source.name())))
                .containsExactly("containers: Health", "containers: Probes");
    }

    /// The exceptions were published before the rule.
    @Test
    void no_name_stands_for_two_exported_classes() throws IOException {

        assertThat(repeated(ProductSource.all().stream()
                        .filter(source -> EXPORTED.contains(source.packageName()))
                        .filter(source -> source.text().contains("\npublic "))
                        .map(ProductSource::name)))
                .containsExactly("Outcome", "TaskStatus");
    }

    private static List<String> repeated(Stream<String> names) {
        Set<String> seen = new HashSet<>();
        return names.filter(name -> !seen.add(name)).sorted().toList();
    }

    /// The classes of an api cannot move.
    @Test
    void no_private_package_has_more_than_25_classes() throws IOException {
        assertThat(ProductSource.all().stream()
                        .filter(source -> !source.module().endsWith("/api"))
                        .collect(groupingBy(source -> source.file().getParent(), counting())))
                .allSatisfy((directory, classes) ->
                        assertThat(classes).as("%s", directory).isLessThanOrEqualTo(25));
    }

    /// A bundle embeds every package that it refers to, so users of the documents must not get the store or SWIM.
    @Test
    void the_documents_of_identity_depend_on_no_other_part_of_its_core() {
        String core = "network.mycelium.identity.core.";
        Predicate<String> documents = Set.of(core + "document", core + "member", core + "wire")::contains;
        assertThat(broken(documents, to -> to.startsWith(core) && !documents.test(to) ? "would be embedded" : null))
                .isEmpty();
    }

    @Test
    void the_packages_of_containers_have_no_cycle() {
        slices().matching("network.mycelium.containers.provider.(*)..")
                .should()
                .beFreeOfCycles()
                .check(CLASSES);
    }

    @Test
    void of_libp2p_only_tcp_knows_sockets() {
        noClasses()
                .that()
                .resideInAPackage("network.mycelium.libp2p.provider..")
                .and()
                .resideOutsideOfPackage("network.mycelium.libp2p.provider.tcp")
                // TLS of the JDK wants a socket: it is shown one, and the types of its trust managers name one.
                .and()
                .haveNameNotMatching(".*\\.channel\\.(WireSocket|TlsWire).*")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("java\\.net\\.(Server)?Socket")
                .check(CLASSES);
    }

    /// Others have copies of what reads and writes messages, which has no state.
    @Test
    void of_libp2p_the_core_that_has_state_is_there_once() {
        noClasses()
                .that()
                .resideInAPackage("network.mycelium..")
                .and()
                .resideOutsideOfPackages(
                        "network.mycelium.libp2p..", "network.mycelium.simulation..", "network.mycelium.bench..")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("network\\.mycelium\\.libp2p\\.core\\.(gossip|keys|noise|record|tls)\\..*")
                .check(CLASSES);
    }

    @Test
    void what_all_embed_knows_the_jdk_alone() {
        assertThat(broken(
                        TOOLS.and(from -> !from.equals("network.mycelium.support.protobuf")),
                        to -> isJdk(to) || TOOLS.test(to) ? null : "what all embed knows the JDK alone"))
                .isEmpty();
    }

    @Test
    void manifests_keep_the_same_rules() {
        Set<String> broken = new TreeSet<>();
        for (BuiltModule module : MODULES) {
            String name = module.name();
            // Karaf's base exists to export the packages of others.
            boolean isBase = name.startsWith("network.mycelium.karaf.")
                    && module.exports().stream().noneMatch(Layers::isOurs);
            if (!module.isApi() && !isBase && !module.exports().isEmpty()) {
                broken.add(name + " exports " + module.exports() + "; only an api exports packages");
            }
            if (!module.headers().getValue("Bundle-License").startsWith("MIT")) {
                broken.add(name + " names no licence; include bnd/common.bnd");
            }
            for (String imported : module.imports()) {
                if (Layers.isOurs(imported) && !EXPORTED.contains(imported)) {
                    broken.add(name + " imports " + imported + ", which nobody exports; embed it or use an api");
                }
                if (imported.matches("(io\\.netty|com\\.google(?!\\.protobuf$)|org\\.bouncycastle)\\b.*")) {
                    broken.add(name + " imports " + imported + "; embed it");
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    /// `scripts/sdk` finds the apis by this name.
    @Test
    void every_api_is_in_a_directory_named_api() {
        assertThat(MODULES.stream().filter(BuiltModule::isApi))
                .isNotEmpty()
                .allSatisfy(api -> assertThat(api.path()).endsWith("/api"));
    }

    @Test
    void each_component_tells_people_what_it_is_for() throws IOException {
        String list = Files.readString(ForeignPeers.checkout().resolve("docs/operators.md"));
        for (BuiltModule module : MODULES) {
            Path page = module.classes().resolve("../../OSGI-INF/README.md");
            if (module.component().isPresent()) {
                assertThat(Files.readString(page))
                        .as(module.path())
                        .startsWith("# ")
                        .contains("$ mycelium ");
                assertThat(list).contains("| [" + module.component().get() + "](../");
            }
        }
    }

    @Test
    void what_breaks_a_rule_is_told() {
        assertThat(MODULES)
                .extracting(BuiltModule::name)
                .contains("network.mycelium.greeter", "network.mycelium.node.api");
        assertThat(broken("network.mycelium.identity.provider"::equals, to -> to.endsWith(".libp2p") ? "seen" : null))
                .isNotEmpty()
                .allSatisfy(said -> assertThat(said).contains("identity").endsWith(": seen"));
    }

    @Test
    void a_capability_knows_what_is_below_it_and_not_its_equals() {
        assertThat(Layers.mayKnow("identity", "libp2p")).isTrue();
        assertThat(Layers.mayKnow("libp2p", "identity")).isFalse();
        assertThat(Layers.mayKnow("kubernetes", "containers")).isTrue();
        assertThat(Layers.mayKnow("containers", "mycorrhiza")).isFalse();
        assertThat(Layers.mayKnow("kubernetes", "telemetry")).isFalse();
        assertThat(Layers.mayKnow("telemetry", "kubernetes")).isFalse();
    }

    @Test
    void the_diagram_has_each_capability_once() {
        assertThat(Layers.capabilities())
                .containsExactlyInAnyOrderElementsOf(CLASSES.stream()
                        .map(type -> Layers.capability(type.getPackageName()))
                        .distinct()
                        .toList());
    }

    private static boolean isJdk(String name) {
        return name.startsWith("java.")
                || name.startsWith("javax.")
                || name.equals("com.sun.net.httpserver")
                || name.isEmpty();
    }

    private interface Between {
        /// What is wrong with it that one package of ours knows another one; null if nothing is.
        String complaint(String from, String to);
    }

    private static Set<String> brokenBetween(Between rule) {
        Set<String> broken = new TreeSet<>();
        for (JavaClass type : CLASSES) {
            String from = type.getPackageName();
            if (!Layers.isOurs(from) || Layers.capability(from).equals(SIMULATION)) {
                continue;
            }
            broken.addAll(broken(type, to -> {
                boolean between = Layers.isOurs(to) && !Layers.capability(from).equals(Layers.capability(to));
                return between ? rule.complaint(from, to) : null;
            }));
        }
        return broken;
    }

    /// @param complaint about a package that is known; null if nothing is wrong
    private static Set<String> broken(Predicate<String> from, Function<String, String> complaint) {
        Set<String> broken = new TreeSet<>();
        for (JavaClass type : CLASSES) {
            if (from.test(type.getPackageName())) {
                broken.addAll(broken(type, complaint));
            }
        }
        return broken;
    }

    private static Set<String> broken(JavaClass type, Function<String, String> complaint) {
        Set<String> broken = new TreeSet<>();
        for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
            String said = complaint.apply(
                    dependency.getTargetClass().getBaseComponentType().getPackageName());
            if (said != null) {
                broken.add(dependency.getDescription() + ": " + said);
            }
        }
        return broken;
    }
}
