package network.mycelium.component.provider.deploy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipException;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import network.mycelium.repository.FeatureManifest;
import org.osgi.framework.Constants;

/// What a file in `deploy/` is.
///
/// @param features those of a features file that are to be loaded; empty for a jar
record DroppedFile(boolean isBundle, Set<String> features) {
    /// @throws IOException with the reason if it cannot be deployed, or is incomplete
    static DroppedFile inspect(Path file) throws IOException {
        String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
        if (Files.isRegularFile(file) && name.chars().noneMatch(Character::isISOControl)) {
            if (name.endsWith(".jar") || name.endsWith(".war")) {
                return jar(file);
            }
            if (name.endsWith(".xml")) {
                return new DroppedFile(false, features(file));
            }
        }
        throw new IOException(
                name.endsWith(".cfg")
                        ? "settings files belong in config/"
                        : "it is not a jar or a Karaf features file");
    }

    /// Whether one of its bundles is to be loaded. An import replaces characters in a feature's name.
    boolean loads(String symbolicName) {
        return features.isEmpty()
                || features.stream()
                        .anyMatch(feature ->
                                plain(FeatureManifest.FEATURE + feature).equals(plain(symbolicName)));
    }

    private static String plain(String name) {
        return name.replaceAll("[^A-Za-z0-9]", "");
    }

    private static DroppedFile jar(Path file) throws IOException {
        try (var jar = new JarFile(file.toFile(), false)) {
            Manifest manifest = jar.getManifest();
            boolean isBundle =
                    manifest != null && manifest.getMainAttributes().getValue(Constants.BUNDLE_SYMBOLICNAME) != null;
            return new DroppedFile(isBundle, Set.of());
        } catch (ZipException e) {
            throw new IOException("it is incomplete or not a jar (" + e.getMessage() + ")", e);
        }
    }

    /// As Karaf, all but those with `install="manual"`.
    private static Set<String> features(Path file) throws IOException {
        var factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        Set<String> features = new HashSet<>();
        try (InputStream in = Files.newInputStream(file)) {
            XMLStreamReader xml = factory.createXMLStreamReader(in);
            for (int depth = 0; xml.hasNext(); ) {
                int event = xml.next();
                if (event == XMLStreamConstants.END_ELEMENT) {
                    depth--;
                } else if (event == XMLStreamConstants.START_ELEMENT) {
                    depth++;
                    if (depth == 1 && !xml.getLocalName().equals("features")) {
                        throw new IOException("it has <%s> and not <features>; put such a file into a bundle"
                                .formatted(xml.getLocalName()));
                    }
                    if (depth == 2
                            && xml.getLocalName().equals("feature")
                            && !"manual".equals(xml.getAttributeValue(null, "install"))) {
                        features.add(String.valueOf(xml.getAttributeValue(null, "name")));
                    }
                }
            }
        } catch (XMLStreamException e) {
            throw new IOException(
                    "it is incomplete or invalid XML: " + e.getMessage().replace('\n', ' '), e);
        }
        if (features.isEmpty()) {
            throw new IOException("it has no feature without install=\"manual\"");
        }
        return features;
    }
}
