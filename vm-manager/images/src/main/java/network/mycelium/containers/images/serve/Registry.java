package network.mycelium.containers.images.serve;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.containers.images.fetch.Fetcher;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.store.ImageStore;

/// OCI's distribution specification 1.1 over a store. What is pushed as `nginx` is what everybody means by `nginx` on
/// this
/// network. Threading: any.
public final class Registry implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Registry.class.getName());
    private static final String NAME = "/v2/(?<name>[a-z0-9._/:\\[\\]A-Z-]+?)/";
    private static final Pattern MANIFEST = Pattern.compile(NAME + "manifests/(?<what>[^/]+)");
    private static final Pattern BLOB = Pattern.compile(NAME + "blobs/(?<what>[^/]+)");
    private static final Pattern UPLOAD = Pattern.compile(NAME + "blobs/uploads/(?<what>[^/]*)");
    private static final Pattern TAGS = Pattern.compile(NAME + "tags/list(?<what>)");
    private static final Pattern REFERRERS = Pattern.compile(NAME + "referrers/(?<what>[^/]+)");

    private final Uploads uploads;
    private final BlobRequests blobs;
    private final ManifestRequests manifests;

    /// @param members who are asked for what is not here; empty if nobody is
    public Registry(ImageStore store, Optional<Fetcher> members) {
        this.uploads = new Uploads(store);
        this.blobs = new BlobRequests(store, members, uploads);
        this.manifests = new ManifestRequests(store, members);
    }

    /// Answers a request; what fails is an answer too.
    public Response answer(RegistryRequest request) {
        try {
            return route(request);
        } catch (RegistryError e) {
            return e.response();
        } catch (ImageFault e) {
            return new RegistryError(507, "DENIED", e.getMessage()).response();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "{0} {1} failed", request.method(), request.path(), e);
            return new RegistryError(500, "UNKNOWN", "The request failed on the node: " + e.getMessage()).response();
        }
    }

    private Response route(RegistryRequest request) throws IOException, RegistryError {
        String path = request.path();
        if ("/v2/".equals(path) || "/v2".equals(path)) {
            return Response.json(200, Map.of()).with("Docker-Distribution-API-Version", "registry/2.0");
        }
        if ("/v2/_catalog".equals(path)) {
            return manifests.catalog();
        }
        Matcher at;
        if ((at = UPLOAD.matcher(path)).matches()) {
            return blobs.upload(request, reference(at, "latest"), at.group("what"));
        }
        if ((at = BLOB.matcher(path)).matches()) {
            return blobs.answer(request, reference(at, "latest"), digest(at.group("what")));
        }
        if ((at = MANIFEST.matcher(path)).matches()) {
            String what = at.group("what");
            Reference reference = reference(at, what.contains(":") ? "latest" : what);
            return manifests.answer(request, what.contains(":") ? reference.pinned(digest(what)) : reference);
        }
        if ((at = TAGS.matcher(path)).matches()) {
            return manifests.tags(request, reference(at, "latest"));
        }
        if ((at = REFERRERS.matcher(path)).matches()) {
            return manifests.referrers(request, reference(at, "latest"), digest(at.group("what")));
        }
        throw new RegistryError(404, "UNSUPPORTED", "Unknown registry endpoint.");
    }

    /// The path of a registry that stands for all others may begin with another one's host.
    private static Reference reference(Matcher at, String tag) throws RegistryError {
        try {
            return Reference.parse(at.group("name")).tagged(tag);
        } catch (IllegalArgumentException e) {
            throw new RegistryError(400, "NAME_INVALID", e.getMessage());
        }
    }

    static Digest digest(String text) throws RegistryError {
        try {
            return Digest.parse(text);
        } catch (IllegalArgumentException e) {
            throw new RegistryError(400, "DIGEST_INVALID", e.getMessage());
        }
    }

    static RegistryError unsupported() {
        return new RegistryError(405, "UNSUPPORTED", "This operation is not supported.");
    }

    /// Gives up what was not pushed to its end.
    @Override
    public void close() throws IOException {
        uploads.close();
    }
}
