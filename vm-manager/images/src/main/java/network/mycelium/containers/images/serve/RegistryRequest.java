package network.mycelium.containers.images.serve;

import java.io.InputStream;
import java.util.Locale;
import java.util.Map;

/// A request of HTTP, whatever server took it.
///
/// @param path without the query, decoded
/// @param query decoded; of a name that stands twice the first
/// @param headers their names in small letters
/// @param body can be read once; the creator of the request closes it
public record RegistryRequest(
        String method, String path, Map<String, String> query, Map<String, String> headers, InputStream body) {
    /// Empty if it is missing.
    public String header(String name) {
        return headers.getOrDefault(name.toLowerCase(Locale.ROOT), "");
    }
}
