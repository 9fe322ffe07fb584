package network.mycelium.ipfs.gateway.web;

import java.util.Arrays;
import java.util.List;
import network.mycelium.ipfs.core.ipld.NameBytes;

/// The content path that a request names, by its URL or by its host.
///
/// @param isNamed whether the root is a name under `/ipns`, else a CID
/// @param rest the path below the root as it is in the URL: empty, or with a `/` at its start
/// @param isIsolated whether the root has an origin of its own
record Route(boolean isNamed, String root, String rest, boolean isIsolated) {
    /// Such as `/ipfs/CID`.
    String base() {
        return (isNamed ? "/ipns/" : "/ipfs/") + root;
    }

    List<String> names() {
        return names(rest);
    }

    /// The decoded segments of a URL's path.
    static List<String> names(String path) {
        return Arrays.stream(path.split("/"))
                .filter(name -> !name.isEmpty())
                .map(NameBytes::fromUrl)
                .toList();
    }

    /// The path of the request. It begins with exactly one slash, so that it cannot be read as another host.
    String url() {
        return isIsolated ? rest.replaceFirst("^/*", "/") : base() + rest;
    }
}
