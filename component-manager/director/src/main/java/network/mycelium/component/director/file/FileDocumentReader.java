package network.mycelium.component.director.file;

import network.mycelium.component.document.DocumentReader;
import org.osgi.service.component.annotations.Component;

/// Offers the reader of apply files to other bundles, so that a node has one YAML parser.
@Component
public final class FileDocumentReader implements DocumentReader {
    @Override
    public Object read(String name, String text) {
        try {
            return StateFile.read(name, text, new Places());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
        }
    }
}
