package network.mycelium.repository.provider.publish;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.Sha256;
import network.mycelium.repository.BundleDelta;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.BundleRef.Chunk;
import network.mycelium.repository.DeltaEncoder;
import network.mycelium.repository.FeatureManifest;
import network.mycelium.repository.Publisher;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryException.Kind;
import network.mycelium.repository.SourceConverter.BundleFile;
import network.mycelium.repository.provider.cache.VerifiedStream;
import network.mycelium.repository.provider.compat.DetachedSignature;
import network.mycelium.repository.provider.index.BundleInspector;
import network.mycelium.repository.provider.index.IndexDocument;
import network.mycelium.repository.provider.index.IndexLimits;
import network.mycelium.repository.provider.index.IndexReader;
import network.mycelium.repository.provider.index.IndexWriter;
import network.mycelium.repository.provider.index.IndexedResource;
import network.mycelium.repository.provider.index.SignedIndex;
import network.mycelium.repository.provider.trust.BundleStatement;
import network.mycelium.repository.provider.trust.Ed25519;
import org.apache.felix.utils.resource.CapabilityImpl;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.Version;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Writes a repository directory: `index.xml` and `bundles/NAME-VERSION.jar`. Every bundle is written before the index
/// that names it, and the index is replaced atomically with its signature. Two publishers of one directory wait for
/// each other.
@Component(service = {Publisher.class, RepositoryPublisher.class})
public final class RepositoryPublisher implements Publisher {
    private final Path archives;

    // Only while the component `delta` is loaded.
    @Reference
    volatile List<DeltaEncoder> encoders = List.of();

    @Activate
    public RepositoryPublisher(BundleContext context) {
        this(Path.of(context.getProperty("mycelium.home"), "data", "archives"));
    }

    /// @param archives where imported archives are unpacked
    public RepositoryPublisher(Path archives) {
        this.archives = archives;
    }

    @Override
    public String generateKey(Path file) throws RepositoryException {
        try {
            return Ed25519.generate(file).id();
        } catch (FileAlreadyExistsException e) {
            throw new RepositoryException(
                    Kind.CONFLICT, "There is a file %s already; keys are never overwritten.".formatted(file), e);
        } catch (IOException | GeneralSecurityException e) {
            throw new RepositoryException(Kind.STORAGE, "The key %s cannot be written: %s.".formatted(file, e), e);
        }
    }

    /// The id of an existing private key.
    ///
    /// @throws RepositoryException INVALID if the file holds no Ed25519 key
    public String keyId(Path key) throws RepositoryException {
        return signer(key).id();
    }

    private static Ed25519.Signer signer(Path key) throws RepositoryException {
        try {
            return Ed25519.read(key);
        } catch (NoSuchFileException e) {
            throw new RepositoryException(
                    Kind.NOT_FOUND, "There is no key %s; create one with `repo keygen FILE`.".formatted(key), e);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new RepositoryException(
                    Kind.INVALID, "The key %s cannot be used: %s.".formatted(key, e.getMessage()), e);
        }
    }

    @Override
    public List<BundleRef> publish(Path repository, Path key, List<Path> bundles, Instant expires)
            throws RepositoryException {
        List<BundleFile> files = bundles.stream()
                .map(bundle -> new BundleFile(bundle, bundle.toString(), ""))
                .toList();
        return publishFiles(repository, key, files, expires);
    }

    /// As [#publish], with a license for each bundle whose manifest has none. Synchronized because a file lock only
    /// keeps other processes out.
    public synchronized List<BundleRef> publishFiles(
            Path repository, Path key, List<BundleFile> bundles, Instant expires) throws RepositoryException {
        Ed25519.Signer signer = signer(key);
        if (bundles.isEmpty() && !Files.exists(repository.resolve(IndexDocument.FILE))) {
            throw new RepositoryException(
                    Kind.NOT_FOUND, "There is no repository %s whose index could be renewed.".formatted(repository));
        }
        try {
            AtomicFiles.createFolders(repository.resolve("bundles"));
            try (var lock = FileChannel.open(
                            repository.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    var held = lock.lock()) {
                assert held.isValid();
                AtomicFiles.clean(repository);
                AtomicFiles.clean(repository.resolve("bundles"));
                return publishLocked(repository, signer, bundles, expires);
            }
        } catch (IOException e) {
            throw new RepositoryException(
                    Kind.STORAGE, "The repository %s cannot be written: %s.".formatted(repository, e), e);
        }
    }

    private List<BundleRef> publishLocked(
            Path repository, Ed25519.Signer signer, List<BundleFile> bundles, Instant expires)
            throws RepositoryException, IOException {
        IndexDocument old = Files.exists(repository.resolve(IndexDocument.FILE))
                ? readSigned(repository, signer.id())
                : new IndexDocument(repository.toAbsolutePath().getFileName().toString(), 0, List.of());
        Map<String, IndexedResource> byId = new HashMap<>();
        old.resources().forEach(r -> byId.put(r.ref().id(), r));
        Map<String, BundleRef> published = new LinkedHashMap<>();
        for (BundleFile bundle : bundles) {
            IndexedResource resource = indexed(bundle, signer, byId);
            IndexedResource before = byId.put(resource.ref().id(), resource);
            if (before != null && !before.ref().sha256().equals(resource.ref().sha256())) {
                throw new RepositoryException(
                        Kind.CONFLICT,
                        "%s (%s) is published already with another content. A version never changes: raise %s."
                                .formatted(
                                        resource.ref().id(),
                                        bundle.source(),
                                        FeatureManifest.isFeature(resource)
                                                ? "the version of the feature"
                                                : "Bundle-Version"));
            }
            AtomicFiles.write(repository.resolve(file(resource.ref())), out -> {
                // What was signed is what is published, should the file have changed since.
                try (InputStream in = new VerifiedStream(Files.newInputStream(bundle.file()), resource.ref())) {
                    in.transferTo(out);
                }
            });
            for (BundleDelta delta : before == null ? List.<BundleDelta>of() : before.deltas()) {
                if (DeltaPublisher.isIntact(repository, delta)) {
                    resource.addDelta(delta.base(), delta.sha256(), delta.size());
                }
            }
            published.put(resource.ref().id(), resource.ref());
        }
        for (DeltaEncoder encoder : encoders) {
            for (String id : published.keySet()) {
                new DeltaPublisher(repository, encoder).addDeltas(byId.get(id), byId.values());
            }
        }
        var all = new ArrayList<>(byId.values());
        all.sort(Comparator.comparing((IndexedResource r) -> r.ref().symbolicName())
                .thenComparing(r -> Version.parseVersion(r.ref().version())));
        Path index = repository.resolve(IndexDocument.FILE);
        // Where nothing is new, the same document is signed for longer. One of format 1 gets the next number, so that
        // nobody can replay its signature, which never expires.
        SignedIndex present = bundles.isEmpty() ? SignedIndex.parse(DetachedSignature.read(index)) : null;
        byte[] document = present != null && !present.format1()
                ? present.document()
                : IndexWriter.write(old.name(), old.sequence() + 1, all);
        try {
            AtomicFiles.write(index, SignedIndex.sign(document, expires, signer));
        } catch (GeneralSecurityException e) {
            throw new RepositoryException(Kind.INVALID, "Signing failed: " + e.getMessage() + ".", e);
        }
        return List.copyOf(published.values());
    }

    /// What is to be known of a bundle before it is read.
    static long size(Path bundle) throws RepositoryException {
        try {
            long size = Files.size(bundle);
            if (size > IndexLimits.BUNDLE_BYTES) {
                throw new RepositoryException(
                        Kind.INVALID,
                        "The bundle %s is larger than %d bytes.".formatted(bundle, IndexLimits.BUNDLE_BYTES));
            }
            return size;
        } catch (IOException e) {
            throw new RepositoryException(Kind.NOT_FOUND, "The bundle %s cannot be read: %s.".formatted(bundle, e), e);
        }
    }

    /// @param known what is published already, by id; a license that was stated for it stays unless another is
    ///     given
    private static IndexedResource indexed(BundleFile file, Ed25519.Signer signer, Map<String, IndexedResource> known)
            throws RepositoryException, IOException {
        Path bundle = file.file();
        long size = size(bundle);
        Map<String, String> headers;
        try (InputStream in = Files.newInputStream(bundle)) {
            headers = BundleInspector.inspect(file.source(), in);
        }
        // Refuses a malformed manifest, before its name and version are used.
        BundleInspector.resource(file.source(), headers);
        String symbolicName =
                headers.get(Constants.BUNDLE_SYMBOLICNAME).split(";", 2)[0].strip();
        String version = Version.parseVersion(headers.getOrDefault(Constants.BUNDLE_VERSION, "0"))
                .toString();
        if (!IndexDocument.isSymbolicName(symbolicName)) {
            throw new RepositoryException(
                    Kind.INVALID,
                    "The bundle %s is refused: invalid Bundle-SymbolicName \"%s\": expected letters, digits, '_' and '-', divided by dots."
                            .formatted(file.source(), symbolicName));
        }
        if (headers.getOrDefault(Constants.BUNDLE_LICENSE, "").isBlank()) {
            IndexedResource before = known.get(symbolicName + " " + version);
            headers.put(
                    Constants.BUNDLE_LICENSE,
                    file.license().isBlank() && before != null ? before.ref().licence() : file.license());
        }
        IndexedResource resource = BundleInspector.resource(file.source(), headers);
        String sha256 = Sha256.of(bundle);
        List<Chunk> chunks;
        try (InputStream in = Files.newInputStream(bundle)) {
            chunks = Chunker.cut(in);
        }
        String signature;
        try {
            signature = Base64.getEncoder()
                    .encodeToString(signer.sign(
                            BundleStatement.CONTEXT, BundleStatement.of(symbolicName, version, size, sha256)));
        } catch (GeneralSecurityException e) {
            throw new RepositoryException(Kind.INVALID, "Signing failed: " + e.getMessage() + ".", e);
        }
        var ref = new BundleRef(
                symbolicName,
                version,
                sha256,
                size,
                URI.create("bundles/" + symbolicName + "-" + version + ".jar"),
                Optional.of(signer.id()),
                signature,
                headers.get(Constants.BUNDLE_LICENSE),
                chunks);
        resource.ref(ref);
        resource.addContent(file(ref));
        resource.addCapability(new CapabilityImpl(
                resource,
                IndexDocument.SIGNATURE_NAMESPACE,
                Map.of(),
                Map.of("publisher", signer.id(), "signature", signature)));
        return resource;
    }

    static String file(BundleRef ref) {
        return "bundles/" + ref.symbolicName() + "-" + ref.version() + ".jar";
    }

    static IndexDocument readSigned(Path repository, String publisher) throws RepositoryException {
        try {
            SignedIndex signed = SignedIndex.parse(DetachedSignature.read(repository.resolve(IndexDocument.FILE)));
            if (!signed.isBy(publisher)) {
                throw new RepositoryException(
                        Kind.UNTRUSTED, "The index in %s is not signed by %s.".formatted(repository, publisher));
            }
            return IndexReader.read(repository.toUri(), signed.document(), Optional.of(publisher));
        } catch (IOException | IllegalArgumentException e) {
            throw new RepositoryException(
                    Kind.INVALID, "The index in %s cannot be read: %s.".formatted(repository, e), e);
        }
    }

    @Override
    public List<Check> verify(Path repository, String publisher) throws RepositoryException {
        List<Check> checks = new ArrayList<>();
        for (IndexedResource resource : readSigned(repository, publisher).resources()) {
            BundleRef ref = resource.ref();
            String problem = problem(ref);
            checks.add(new Check(ref, problem.isEmpty() ? deltaProblem(repository, resource) : problem));
        }
        return checks;
    }

    /// A missing delta is no problem: earlier releases leave deltas out of archives, and nodes then use the bundle.
    private static String deltaProblem(Path repository, IndexedResource resource) {
        for (BundleDelta delta : resource.deltas()) {
            String file = DeltaPublisher.file(delta);
            try {
                if (Files.exists(repository.resolve(file)) && !DeltaPublisher.isIntact(repository, delta)) {
                    return "its delta %s is damaged; publish the bundle again".formatted(file);
                }
            } catch (IOException e) {
                return "its delta %s cannot be read: %s".formatted(file, e);
            }
        }
        return "";
    }

    private static String problem(BundleRef ref) {
        try {
            Path bundle = Path.of(ref.location());
            if (size(bundle) != ref.size() || !Sha256.of(bundle).equals(ref.sha256())) {
                return "its digest is not the one in the index";
            }
            byte[] statement = BundleStatement.of(ref.symbolicName(), ref.version(), ref.size(), ref.sha256());
            if (!Ed25519.verify(
                    ref.publisher().orElseThrow(),
                    BundleStatement.CONTEXT,
                    statement,
                    Base64.getDecoder().decode(ref.signature()))) {
                return "its signature is not by its publisher";
            }
            try (InputStream in = Files.newInputStream(bundle)) {
                BundleInspector.inspect(ref.id(), in);
            }
            return "";
        } catch (RepositoryException e) {
            return e.getMessage();
        } catch (IOException e) {
            return "it cannot be read: " + e;
        } catch (IllegalArgumentException e) {
            return "its signature cannot be read";
        }
    }

    @Override
    public void exportArchive(Path repository, String publisher, Path archive) throws RepositoryException {
        for (Check check : verify(repository, publisher)) {
            if (!check.problem().isEmpty()) {
                throw new RepositoryException(
                        Kind.INVALID,
                        "Nothing was exported: %s: %s.".formatted(check.bundle().id(), check.problem()));
            }
        }
        List<String> files = new ArrayList<>(List.of(IndexDocument.FILE));
        if (Files.exists(repository.resolve(IndexDocument.FILE + DetachedSignature.SUFFIX))) {
            files.add(IndexDocument.FILE + DetachedSignature.SUFFIX);
        }
        for (IndexedResource resource : readSigned(repository, publisher).resources()) {
            files.add(file(resource.ref()));
            resource.deltas().stream()
                    .map(DeltaPublisher::file)
                    .filter(file -> Files.exists(repository.resolve(file)))
                    .forEach(files::add);
        }
        Archives.write(repository, files.stream().distinct().toList(), archive);
    }

    @Override
    public Path importArchive(Path archive, String publisher) throws RepositoryException {
        return Archives.read(archive, publisher, archives);
    }
}
