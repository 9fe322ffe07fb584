package network.mycelium.lint;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.util.JavacTask;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.ToolProvider;

/// Runs javac's and ErrorProne's checks on the source and tests of built modules, and remembers the files that passed.
///
/// Maven's compiler plugin would load ErrorProne again for each module, so that the JIT compiler starts over each time.
/// One JVM for all modules needs a fraction of that CPU time.
public final class CompilerLint {
    /// The code does what these checks report on purpose, in many places.
    private static final List<String> DISABLED = List.of(
            "AddressSelection",
            "ArrayRecordComponent",
            "AssignmentExpression",
            "BadImport",
            "EffectivelyPrivate",
            "EnumOrdinal",
            "ImmutableEnumChecker",
            "InlineFormatString",
            "JdkObsolete",
            "MissingSummary",
            "OperatorPrecedence",
            "ReferenceEquality",
            "StringConcatToTextBlock",
            "StringSplitter",
            "ThreadPriorityCheck",
            "UnnecessaryLambda");

    private static final List<String> OPTIONS = List.of(
            "-Xlint:all,-processing,-serial,-classfile,-path,-try",
            "-parameters",
            "-proc:none",
            "-implicit:none",
            "-XDcompilePolicy=simple",
            "--should-stop=ifError=FLOW",
            "-XDaddTypeAnnotationsToSymbol=true",
            DISABLED.stream()
                    .map(check -> " -Xep:" + check + ":OFF")
                    .collect(Collectors.joining("", "-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode", "")));

    private CompilerLint() {}

    /// @param args the directories of the modules
    public static void main(String[] args) {
        List<String> problems = Stream.of(args)
                .parallel()
                .flatMap(module -> {
                    try {
                        return check(Path.of(module)).stream();
                    } catch (IOException e) {
                        throw new UncheckedIOException("Cannot lint " + module, e);
                    }
                })
                .toList();
        problems.forEach(problem -> System.out.println("[ERROR] " + problem));
        System.exit(problems.isEmpty() ? 0 : 1);
    }

    /// @param module has its classes in `target/classes`, and lists its dependencies in `target/lint.classpath`
    /// @return the problems of the files that have not passed before, each as `FILE:LINE: MESSAGE`
    static List<String> check(Path module) throws IOException {
        Path record = module.resolve("target/lint.passed");
        Set<String> passed = Files.exists(record) ? Set.copyOf(Files.readAllLines(record)) : Set.of();
        Map<Path, String> sources = sources(module);
        List<Path> changed = sources.keySet().stream()
                .filter(file -> !passed.contains(sources.get(file)))
                .toList();
        if (changed.isEmpty()) {
            return List.of();
        }
        List<String> problems = analyze(module, changed);
        // After a compile error javac checks nothing more, so no file of a failed run counts as passed.
        if (problems.isEmpty()) {
            Files.write(record, sources.values());
        }
        return problems;
    }

    /// Each Java file with a fingerprint of its content and the options.
    private static Map<Path, String> sources(Path module) throws IOException {
        Map<Path, String> sources = new LinkedHashMap<>();
        for (Path root : List.of(module.resolve("src/main/java"), module.resolve("src/test/java"))) {
            try (Stream<Path> files = Files.isDirectory(root) ? Files.walk(root) : Stream.empty()) {
                for (Path file : files.filter(each -> each.toString().endsWith(".java"))
                        .sorted()
                        .toList()) {
                    byte[] content = (OPTIONS + Files.readString(file)).getBytes(UTF_8);
                    sources.put(file, UUID.nameUUIDFromBytes(content).toString());
                }
            }
        }
        return sources;
    }

    private static List<String> analyze(Path module, List<Path> files) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        var diagnostics = new DiagnosticCollector<JavaFileObject>();
        List<String> options = new ArrayList<>(OPTIONS);
        options.addAll(List.of(
                "--release",
                "25",
                "-classpath",
                module.resolve("target/classes")
                        + File.pathSeparator
                        + Files.readString(module.resolve("target/lint.classpath")),
                "-sourcepath",
                module.resolve("src/test/java").toString()));
        try (var manager = compiler.getStandardFileManager(diagnostics, Locale.ROOT, UTF_8)) {
            var units = manager.getJavaFileObjectsFromPaths(files);
            ((JavacTask) compiler.getTask(null, manager, diagnostics, options, null, units)).analyze();
        }
        return diagnostics.getDiagnostics().stream()
                .filter(found -> found.getKind() != Diagnostic.Kind.NOTE)
                .map(found -> "%s:%d: %s"
                        .formatted(
                                found.getSource() == null
                                        ? module
                                        : found.getSource().getName(),
                                found.getLineNumber(),
                                found.getMessage(Locale.ROOT).replaceAll("\\s*\n\\s*", " ")))
                .toList();
    }
}
