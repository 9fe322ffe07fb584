package network.mycelium.repository.maven.resolver;

import java.util.regex.Pattern;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryException.Kind;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;

/// Maven coordinates as Karaf writes them, `mvn:[REPOSITORY!]GROUP/ARTIFACT/VERSION[/TYPE[/CLASSIFIER]]`, or as Maven
/// does, `[mvn:]GROUP:ARTIFACT[:TYPE[:CLASSIFIER]]:VERSION`.
///
/// @param repository URL of a repository to ask first, or empty
public record Coordinates(Artifact artifact, String repository) {
    private static final String SCHEME = "mvn:";
    private static final Pattern COLON_FORM = Pattern.compile("[\\w.-]+(:[^/:]*){2,4}");
    /// Each part becomes a segment of a path in the local repository.
    private static final Pattern NAME = Pattern.compile("\\w[\\w.+-]*");

    private static final Pattern RANGE = Pattern.compile("[\\[(][\\w.,+\\[\\]() -]+[\\])]");

    public static boolean isOne(String source) {
        return source.startsWith(SCHEME) || COLON_FORM.matcher(source).matches();
    }

    public static Coordinates parse(String source) throws RepositoryException {
        String text = source.startsWith(SCHEME) ? source.substring(SCHEME.length()) : source;
        int bang = text.lastIndexOf('!');
        String repository = bang < 0 ? "" : text.substring(0, bang).replaceAll("@(id=[^@/]*|snapshots)(?=@|$)", "");
        text = text.substring(bang + 1);
        boolean slashes = text.contains("/");
        String[] parts = text.split(slashes ? "/" : ":", -1);
        if (parts.length < 3 || parts.length > 5) {
            throw invalid(source);
        }
        int typeAt = slashes ? 3 : 2;
        String version = slashes ? parts[2].replaceFirst("^(LATEST|RELEASE)$", "[0,)") : parts[parts.length - 1];
        String type = parts.length > 3 && !parts[typeAt].matches("|bundle") ? parts[typeAt] : "jar";
        String classifier = parts.length > 4 ? parts[typeAt + 1] : "";
        if (!isName(parts[0])
                || !isName(parts[1])
                || !isName(type)
                || !(classifier.isEmpty() || isName(classifier))
                || !(isName(version) || RANGE.matcher(version).matches())) {
            throw invalid(source);
        }
        return new Coordinates(new DefaultArtifact(parts[0], parts[1], classifier, type, version), repository);
    }

    private static boolean isName(String part) {
        return NAME.matcher(part).matches();
    }

    private static RepositoryException invalid(String source) {
        return new RepositoryException(
                Kind.INVALID,
                "Invalid Maven coordinates \"%s\": expected mvn:GROUP/ARTIFACT/VERSION[/TYPE[/CLASSIFIER]] or GROUP:ARTIFACT[:TYPE[:CLASSIFIER]]:VERSION."
                        .formatted(source));
    }

    /// As a `mvn:` URL.
    public static String text(Artifact artifact) {
        String text = SCHEME + artifact.getGroupId() + "/" + artifact.getArtifactId() + "/" + artifact.getVersion();
        if (!artifact.getClassifier().isEmpty()) {
            return text + "/" + artifact.getExtension() + "/" + artifact.getClassifier();
        }
        return artifact.getExtension().equals("jar") ? text : text + "/" + artifact.getExtension();
    }

    @Override
    public String toString() {
        return text(artifact);
    }
}
