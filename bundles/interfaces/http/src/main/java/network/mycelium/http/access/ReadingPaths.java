package network.mycelium.http.access;

import jakarta.servlet.Servlet;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;

/// The paths at which a POST only reads. A servlet lists them in its service property `mycelium.http.reading`.
/// A path counts only if it is written exactly so, and if one of the servlet's own patterns covers it.
public final class ReadingPaths implements Predicate<String> {
    private static final String PROPERTY = "mycelium.http.reading";
    private static final String PATTERNS = "osgi.http.whiteboard.servlet.pattern";

    private final BundleContext context;

    public ReadingPaths(BundleContext context) {
        this.context = context;
    }

    @Override
    public boolean test(String path) {
        try {
            return context.getServiceReferences(Servlet.class, "(" + PROPERTY + "=*)").stream()
                    .anyMatch(servlet -> values(servlet, PROPERTY).anyMatch(path::equals)
                            && values(servlet, PATTERNS).anyMatch(pattern -> covers(pattern, path)));
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException("The filter is a constant.", e);
        }
    }

    private static boolean covers(String pattern, String path) {
        return pattern.endsWith("/*") ? path.startsWith(pattern.replace("/*", "/")) : path.equals(pattern);
    }

    private static Stream<String> values(ServiceReference<?> servlet, String property) {
        return switch (servlet.getProperty(property)) {
            case Object[] array -> Arrays.stream(array).map(String::valueOf);
            case Collection<?> collection -> collection.stream().map(String::valueOf);
            case null -> Stream.empty();
            case Object single -> Stream.of(single.toString());
        };
    }
}
