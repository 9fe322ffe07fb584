package network.mycelium.component.document;

import org.osgi.annotation.versioning.ProviderType;

/// Reads files in the formats of other tools, which have their own rules for scalars and tags. A service of the
/// director; thread-safe.
@ProviderType
public interface SourceReader {
    /// Reads what [DocumentReader#read] reads, with aliases and merge keys expanded, and interprets no scalar or tag.
    ///
    /// @param name of the file, for errors. Its extension helps to choose the format
    /// @throws IllegalArgumentException with the name and the line, if the text is invalid
    SourceNode tree(String name, String text);
}
