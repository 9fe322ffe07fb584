package network.mycelium.repository.maven.bundle;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryException.Kind;

/// Karaf's `wrap:URL[$Header=value&Header=value]`.
///
/// @param instructions manifest headers in bnd's syntax
/// @param overwrite whether a jar that is a bundle already is wrapped too
public record WrapUrl(String location, Map<String, String> instructions, boolean overwrite) {
    public static final String SCHEME = "wrap:";

    /// These look like headers, but make bnd read local files.
    private static final Set<String> UNSUPPORTED = Set.of("Include-Resource", "Service-Component");

    public static WrapUrl parse(String source) throws RepositoryException {
        String[] parts = source.substring(SCHEME.length()).split("\\$", 2);
        if (parts[0].matches(".*,\\w+:.*")) {
            throw refused(source, "a file of instructions is not supported; write them after $");
        }
        Map<String, String> instructions = new TreeMap<>();
        boolean overwrite = false;
        for (String pair : parts.length == 1 ? new String[0] : parts[1].split("&")) {
            String[] instruction = pair.strip().split("=", 2);
            String value = instruction.length == 1 ? "" : decode(source, instruction[1]);
            if (instruction[0].equals("overwrite")) {
                overwrite = !value.equalsIgnoreCase("keep");
            } else if (!instruction[0].matches("[A-Z][\\w-]{0,69}") || UNSUPPORTED.contains(instruction[0])) {
                throw refused(source, "the instruction \"%s\" is not supported".formatted(instruction[0]));
            } else if (value.contains("$")) {
                // bnd's macros can run programs and read files.
                throw refused(source, "macros are not supported in " + instruction[0]);
            } else {
                instructions.put(instruction[0], value);
            }
        }
        return new WrapUrl(parts[0].strip(), instructions, overwrite);
    }

    private static String decode(String source, String value) throws RepositoryException {
        try {
            return URLDecoder.decode(value, StandardCharsets.UTF_8).replaceAll("\\s+", " ");
        } catch (IllegalArgumentException e) {
            throw refused(source, "\"%s\" is not URL-encoded".formatted(value));
        }
    }

    private static RepositoryException refused(String source, String why) {
        return new RepositoryException(Kind.INVALID, "%s is refused: %s.".formatted(source, why));
    }
}
