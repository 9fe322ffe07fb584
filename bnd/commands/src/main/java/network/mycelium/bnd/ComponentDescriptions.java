package network.mycelium.bnd;

import aQute.bnd.header.Parameters;
import aQute.bnd.osgi.Analyzer;
import aQute.bnd.osgi.Constants;
import aQute.bnd.osgi.EmbeddedResource;
import aQute.bnd.osgi.Jar;
import aQute.bnd.osgi.Resource;
import aQute.bnd.service.AnalyzerPlugin;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/// Puts what Declarative Services knows of a bundle's components into one document, in the order in which bnd lists
/// them (OSGi Compendium 112.4.2).
///
/// For each document that a manifest names, the runtime searches the whole bundle and makes a new XML parser. That
/// takes as long as parsing it, and the core has more than eighty components.
public final class ComponentDescriptions implements AnalyzerPlugin {
    static final String DOCUMENT = "OSGI-INF/components.xml";
    private static final String DECLARATION = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";

    /// After bnd's own plugins, which write the descriptions.
    @Override
    public int ordering() {
        return Integer.MAX_VALUE;
    }

    @Override
    public boolean analyzeJar(Analyzer analyzer) throws Exception {
        Jar jar = analyzer.getJar();
        Set<String> paths = new Parameters(analyzer.getProperty(Constants.SERVICE_COMPONENT, "")).keySet();
        // A pattern in the header is left to the runtime.
        if (paths.isEmpty() || !jar.getResources().keySet().containsAll(paths)) {
            return false;
        }
        var all = new StringBuilder(DECLARATION + "<components>\n");
        for (String path : paths) {
            all.append(element(jar.remove(path))).append('\n');
        }
        jar.putResource(DOCUMENT, new EmbeddedResource(all + "</components>\n", 0));
        analyzer.setProperty(Constants.SERVICE_COMPONENT, DOCUMENT);
        return false;
    }

    private static String element(Resource description) throws Exception {
        try (InputStream in = description.openInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replaceFirst("^<\\?xml[^>]*>", "")
                    .strip();
        }
    }
}
