package network.mycelium.bnd;

import aQute.bnd.differ.Baseline;
import aQute.bnd.differ.DiffPluginImpl;
import aQute.bnd.osgi.Analyzer;
import aQute.bnd.osgi.Jar;
import aQute.bnd.service.diff.Delta;
import aQute.bnd.service.diff.Diff;
import aQute.bnd.service.diff.Type;
import aQute.bnd.service.verifier.VerifierPlugin;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/// Fails a build whose exported packages differ from the last release by more than their versions say. The release is
/// `baseline.jar` in the module's directory; without that file nothing is checked.
///
/// The comparison is bnd's. Its Maven plugin is not used because it looks for the release in a Maven repository, and
/// demands a new bundle version for every development build.
public final class ApiBaseline implements VerifierPlugin {
    private static final Set<Type> MEMBERS =
            Set.of(Type.CLASS, Type.INTERFACE, Type.ENUM, Type.ANNOTATION, Type.METHOD, Type.FIELD);
    private static final int MAX_CHANGES = 5;

    @Override
    public void verify(Analyzer analyzer) throws Exception {
        File file = analyzer.getFile("baseline.jar");
        if (!file.exists()) {
            return;
        }
        try (var released = new Jar(file)) {
            for (Baseline.Info info :
                    new Baseline(analyzer, new DiffPluginImpl()).baseline(analyzer.getJar(), released, null)) {
                if (info.mismatch) {
                    analyzer.error("%s", message(info, released.getVersion()));
                }
            }
        } catch (IOException e) {
            analyzer.error("Cannot read the last release %s: %s. Restore it, or delete it to skip the check.", file, e);
        }
    }

    private static String message(Baseline.Info info, String release) {
        List<String> changes = changes(info.packageDiff).toList();
        String listed = changes.isEmpty()
                ? "modifiers, annotations or supertypes"
                : String.join(", ", changes.subList(0, Math.min(changes.size(), MAX_CHANGES)));
        String more = changes.size() > MAX_CHANGES ? " and " + (changes.size() - MAX_CHANGES) + " more" : "";
        return ("Package %s has changed since release %s (%s%s), but its version is %s. "
                        + "Write @Version(\"%s\") in src/main/java/%s/package-info.java.")
                .formatted(
                        info.packageName,
                        release,
                        listed,
                        more,
                        info.newerVersion,
                        info.suggestedVersion,
                        info.packageName.replace('.', '/'));
    }

    private static Stream<String> changes(Diff diff) {
        boolean whole = diff.getDelta() == Delta.ADDED || diff.getDelta() == Delta.REMOVED;
        if (whole && MEMBERS.contains(diff.getType())) {
            return Stream.of(diff.getDelta().name().toLowerCase(Locale.ROOT) + " " + diff.getName());
        }
        return diff.getChildren().stream().flatMap(ApiBaseline::changes);
    }
}
