package network.mycelium.containers.images.registry;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.mycelium.containers.images.document.DocumentReader;
import network.mycelium.containers.images.document.MediaTypes;
import network.mycelium.containers.images.fetch.Origin;
import network.mycelium.containers.images.model.DeniedException;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.store.ImageStore;
import network.mycelium.support.web.WebRequest.Body;
import network.mycelium.support.web.WebResponse;

/// The registry that an image's name tells. Threading: any.
public final class Registries implements Origin {
    private static final System.Logger LOG = System.getLogger(Registries.class.getName());
    private static final String ACCEPTED = String.join(", ", MediaTypes.DOCUMENTS);

    private final RegistrySettings settings;
    private final RegistryClient client;
    /// By the host in an image's name.
    private final Function<String, Tokens> tokens;

    public Registries(RegistrySettings settings) {
        this.settings = settings;
        this.client = new RegistryClient(settings);
        var all = new Tokens(client, settings);
        this.tokens = _ -> all;
    }

    private Registries(Registries free, RegistryPolicy limits) {
        this.settings = free.settings;
        this.client = free.client.within(limits);
        var confined = new Tokens(client, settings);
        this.tokens = host -> limits.isTrusted().test(host) ? free.tokens.apply(host) : confined;
    }

    /// The same registries, as far as the limits permit.
    public Registries within(RegistryPolicy limits) {
        return new Registries(this, limits);
    }

    /// A request to the registry or the mirror that a reference names.
    private interface Request {
        WebResponse sendTo(Reference source) throws IOException;
    }

    @Override
    public Optional<Found> find(Reference reference) throws IOException {
        try (WebResponse answer = ask(reference, this::manifest)) {
            if (answer.status() == 404) {
                return Optional.empty();
            }
            if (answer.status() != 200) {
                throw RegistryClient.failure(answer);
            }
            if (answer.isHead()) {
                return described(answer).map(image -> new Found(image, Optional.empty()));
            }
            String type = mediaType(answer);
            byte[] json = RegistryClient.content(answer, DocumentReader.MAX_DOCUMENT);
            String known = MediaTypes.DOCUMENTS.contains(type)
                    ? type
                    : DocumentReader.read(json, "").mediaType();
            Digest digest = reference.digest().isPresent()
                    ? reference.digest().get().recomputed(new ByteArrayInputStream(json))
                    : Digest.of(json);
            return Optional.of(new Found(new Descriptor(known, digest, json.length), Optional.of(json)));
        }
    }

    /// Docker Hub counts each GET of a manifest as a pull, so a tag is resolved by HEAD where that tells enough. An
    /// error is requested again by GET, since only its body has the reason.
    private WebResponse manifest(Reference source) throws IOException {
        String path = "manifests/" + source.digest().map(Digest::toString).orElse(source.tag());
        Map<String, String> headers = Map.of("Accept", ACCEPTED);
        if (source.digest().isEmpty()) {
            WebResponse head = send("HEAD", source, path, "pull", headers, Body.NONE);
            if (RetryPolicy.isTransient(head.status()) || described(head).isPresent()) {
                return head;
            }
            head.close();
        }
        return send("GET", source, path, "pull", headers, Body.NONE);
    }

    private static String mediaType(WebResponse answer) {
        return answer.header("Content-Type").orElse("").replaceFirst("\\s*;.*", "");
    }

    /// Empty unless the headers alone describe a document.
    private static Optional<Descriptor> described(WebResponse head) {
        String digest = head.header("Docker-Content-Digest").orElse("");
        long size = head.length();
        return head.status() == 200
                        && digest.matches("sha256:[0-9a-f]{64}")
                        && size > 0
                        && MediaTypes.DOCUMENTS.contains(mediaType(head))
                ? Optional.of(new Descriptor(mediaType(head), Digest.parse(digest), size))
                : Optional.empty();
    }

    @Override
    public Optional<InputStream> open(Reference reference, Descriptor blob, long offset) throws IOException {
        boolean document = MediaTypes.DOCUMENTS.contains(blob.mediaType());
        Map<String, String> headers = new HashMap<>();
        headers.put("Accept", document ? ACCEPTED : "*/*");
        if (offset > 0) {
            headers.put("Range", "bytes=%d-".formatted(offset));
        }
        String path = (document ? "manifests/" : "blobs/") + blob.digest();
        WebResponse answer = ask(reference, source -> send("GET", source, path, "pull", headers, Body.NONE));
        boolean done = false;
        try {
            if (answer.status() == 404) {
                return Optional.empty();
            }
            boolean part = answer.status() == 206;
            if (!part && answer.status() != 200
                    || part && !answer.header("Content-Range").orElse("").startsWith("bytes " + offset + "-")) {
                throw RegistryClient.failure(answer);
            }
            InputStream in = answer.content();
            if (!part) {
                in.skipNBytes(offset);
            }
            done = true;
            return Optional.of(in);
        } finally {
            if (!done) {
                answer.close();
            }
        }
    }

    /// Asks the mirrors, then the registry itself.
    private WebResponse ask(Reference reference, Request request) throws IOException {
        List<Reference> mirrored = settings.currentRoutes().mirrored(reference);
        var failures = new StringBuilder();
        for (Reference mirror : mirrored) {
            try {
                WebResponse answer = request.sendTo(mirror);
                if (answer.status() == 200 || answer.status() == 206) {
                    return answer;
                }
                try (answer) {
                    throw RegistryClient.failure(answer);
                }
            } catch (IOException e) {
                LOG.log(System.Logger.Level.INFO, "A mirror did not provide {0}: {1}", mirror, ImageFault.reason(e));
                failures.append("; the mirror %s: %s".formatted(mirror.registry(), ImageFault.reason(e)));
            }
        }
        try {
            return request.sendTo(reference);
        } catch (IOException e) {
            throw failures.isEmpty() ? e : new IOException(ImageFault.reason(e) + failures, e);
        }
    }

    /// Whether a registry accepts credentials, as `docker login` asks.
    ///
    /// @throws IOException if it gives no answer
    public boolean accepts(String host, Login login) throws IOException {
        var trial = new Tokens(client, settings.with(login));
        try (WebResponse answer = send(trial, "GET", host, base(host), "", Map.of(), Body.NONE)) {
            if (answer.status() != 200) {
                throw RegistryClient.failure(answer);
            }
            return true;
        } catch (DeniedException e) {
            LOG.log(System.Logger.Level.DEBUG, "{0} refused the user {1}: {2}", host, login, e.getMessage());
            return false;
        }
    }

    /// Gives the registry an image that is here, with all that speaks of it, such as its signatures.
    ///
    /// @param from by which it is known here
    /// @param to by which it is known there
    /// @param image of which some platforms may be missing
    public void push(ImageStore store, Reference from, Reference to, Descriptor image) throws IOException {
        new Push(this, store, from, to).push(image);
    }

    /// Sends a request about a repository, and says who asks if that is wanted.
    ///
    /// @param path below the repository, or a whole address that the registry gave
    /// @param actions `pull`, or `pull,push`
    WebResponse send(
            String method, Reference reference, String path, String actions, Map<String, String> headers, Body body)
            throws IOException {
        URI to =
                base(reference.registry()).resolve(reference.repository() + "/").resolve(path);
        String scope = "repository:%s:%s".formatted(reference.repository(), actions);
        return send(tokens.apply(reference.registry()), method, reference.registry(), to, scope, headers, body);
    }

    private URI base(String host) throws IOException {
        if (!settings.allowed().test(host)) {
            throw new IOException("%s is not in the setting allowed.registries of this node".formatted(host));
        }
        // The one registry whose name is not its address.
        String server = "docker.io".equals(host) ? "registry-1.docker.io" : host;
        return URI.create("%s://%s/v2/".formatted(settings.isPlain(host) ? "http" : "https", server));
    }

    private WebResponse send(
            Tokens known, String method, String host, URI to, String scope, Map<String, String> headers, Body body)
            throws IOException {
        String what = host + " " + scope;
        Optional<String> authorization = known.kept(what);
        for (boolean again = false; ; again = true) {
            Map<String, String> all = new HashMap<>(headers);
            authorization.ifPresent(value -> all.put("Authorization", value));
            WebResponse answer = known.client().send(method, to, all, body);
            if (answer.status() != 401 || again) {
                known.explainDenial(host, answer);
                return answer;
            }
            Optional<Challenge> challenge =
                    Challenge.parse(answer.header("WWW-Authenticate").orElse(null));
            authorization = challenge.isPresent() ? known.answer(what, host, scope, challenge.get()) : Optional.empty();
            if (authorization.isEmpty()) {
                known.explainDenial(host, answer);
                return answer;
            }
            answer.close();
        }
    }

    @Override
    public String toString() {
        return "the registry";
    }
}
