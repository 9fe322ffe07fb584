package network.mycelium.containers.images;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import network.mycelium.containers.images.fetch.Fetcher;
import network.mycelium.containers.images.fetch.Members;
import network.mycelium.containers.images.fetch.Origin;
import network.mycelium.containers.images.fetch.TagResolver;
import network.mycelium.containers.images.fetch.TagResolver.Resolution;
import network.mycelium.containers.images.layout.Imports;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.ImageSource;
import network.mycelium.containers.images.model.Platform;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.registry.Login;
import network.mycelium.containers.images.registry.Registries;
import network.mycelium.containers.images.registry.RegistryPolicy;
import network.mycelium.containers.images.serve.Registry;
import network.mycelium.containers.images.store.ImageStore;
import network.mycelium.containers.images.store.Layer;
import network.mycelium.containers.images.store.Named;
import network.mycelium.containers.images.store.Pin;
import network.mycelium.containers.images.trust.ImagePolicy;
import network.mycelium.containers.images.trust.Signatures;
import network.mycelium.containers.images.trust.Signer;
import network.mycelium.containers.images.unpack.LowerLayers;

/// The images of this node. They come from the local store, members or a registry, and are verified and unpacked once
/// for all containers. Use one instance per directory. Thread-safe; calls block and can be interrupted.
public final class Images implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Images.class.getName());

    private final ImageStore store;
    private final Registries registries;
    private final Fetcher members;
    private final Fetcher fetcher;
    private final Signatures signatures;
    /// Never asks a registry, which need not learn the names of imported images.
    private final Signatures memberSignatures;

    private final TagResolver tags;
    private final ImagePlatforms platforms;
    private final ImageReader reader;
    private volatile ImagePolicy policy;
    private final Workers workers;
    private final List<ImageSource> others;

    /// As usual: every image may run, and only registries on the loopback are contacted.
    ///
    /// @param home is made if need be; this process alone uses it
    /// @param quotaBytes of images as they came and unpacked, together
    /// @param others who are asked before any registry
    /// @throws ImageFault if the directory is unusable
    public Images(Path home, long quotaBytes, ImageSource... others) throws ImageFault {
        this(ImageSettings.usual(home, quotaBytes), others);
    }

    /// @param others who are asked before any registry
    /// @throws ImageFault if the directory is unusable
    public Images(ImageSettings settings, ImageSource... others) throws ImageFault {
        this(open(settings), new Registries(settings.registries()), List.of(others), settings.policy(), new Workers());
    }

    private Images(
            ImageStore store, Registries registries, List<ImageSource> others, ImagePolicy policy, Workers workers) {
        this.store = store;
        this.registries = registries;
        this.others = others;
        this.workers = workers;
        List<Origin> known = others.stream().<Origin>map(Members::new).toList();
        this.members = new Fetcher(store, known);
        this.fetcher = new Fetcher(
                store, Stream.concat(known.stream(), Stream.of(registries)).toList());
        this.signatures = new Signatures(store, fetcher);
        this.memberSignatures = new Signatures(store, members);
        this.tags = new TagResolver(store, others, fetcher, registries);
        this.platforms = new ImagePlatforms(store, fetcher);
        this.reader = new ImageReader(store, fetcher, platforms);
        this.policy = policy;
    }

    private static ImageStore open(ImageSettings settings) throws ImageFault {
        try {
            return new ImageStore(settings.home(), settings.quotaBytes(), settings.rules(), settings.imports());
        } catch (IOException e) {
            throw fault("Images cannot be stored in " + settings.home(), e);
        }
    }

    /// A view for one task, which contacts registries only within the limits. Do not close it.
    public Images within(RegistryPolicy limits) {
        return new Images(store, registries.within(limits), others, policy, workers);
    }

    /// Whose images may run from now on. Containers that run stay.
    public void allow(ImagePolicy allowed) {
        policy = allowed;
    }

    /// What images may take from now on, in bytes. None is removed for that before there is a new one.
    public void limit(long bytes) {
        store.limit(bytes);
    }

    /// What is kept here.
    public ImageStore store() {
        return store;
    }

    /// The copies that this node stores for others.
    public ImageCopies copies() {
        return new ImageCopies(store, members, memberSignatures);
    }

    /// This node's images as a registry, which has what members have too; for `RegistryServer`, or any other server.
    public Registry registry() {
        return new Registry(store, Optional.of(members));
    }

    /// Finds an image by its name: here, else as [#renew] does. Only its documents are fetched.
    ///
    /// @throws ImageFault if nobody has it, it is damaged, has nothing for the platform, or may not run here
    public Image find(Reference reference, Platform platform) throws ImageFault {
        return find(reference, Optional.of(platform));
    }

    /// Finds an image for this node's platform, or else for that of any other node.
    public Image find(Reference reference) throws ImageFault {
        return find(reference, Optional.empty());
    }

    /// The architectures of the nodes that can run an image.
    ///
    /// @param pinned a reference with a digest
    /// @throws ImageFault as [#find]
    public List<String> architectures(Reference pinned) throws ImageFault {
        try (Pin _ = store.pin(pinned.digest().stream().toList())) {
            Optional<Descriptor> here = store.described(pinned);
            return platforms.of(pinned, here.isPresent() ? here.get() : fetcher.find(pinned)).stream()
                    .map(Platform::architecture)
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw fault("The image %s cannot be read".formatted(pinned.familiar()), e);
        }
    }

    private Image find(Reference reference, Optional<Platform> platform) throws ImageFault {
        try {
            Optional<Descriptor> here = store.described(reference);
            if (here.isPresent()) {
                return allowed(reader.read(reference, here.get(), platform));
            }
            return fetched(reference, platform).image();
        } catch (IOException e) {
            throw fault("The image %s cannot be read".formatted(reference.familiar()), e);
        }
    }

    /// Finds the image that a name means now. An import on this node comes first; [TagResolver] decides about other
    /// tags. A digest is asked of members, then of the registry.
    ///
    /// @throws ImageFault as [#find]
    public Resolved renew(Reference reference, Platform platform) throws ImageFault {
        return renew(reference, Optional.of(platform));
    }

    /// Renews an image for this node's platform, or else for that of any other node.
    public Resolved renew(Reference reference) throws ImageFault {
        return renew(reference, Optional.empty());
    }

    private Resolved renew(Reference reference, Optional<Platform> platform) throws ImageFault {
        try {
            return reference.digest().isPresent() || isImported(reference)
                    ? new Resolved(find(reference, platform), Optional.empty(), false)
                    : fetched(reference, platform);
        } catch (IOException e) {
            throw fault("The image %s cannot be read".formatted(reference.familiar()), e);
        }
    }

    private boolean isImported(Reference tag) throws IOException {
        return store.find(tag).filter(Named::kept).isPresent();
    }

    private Resolved fetched(Reference reference, Optional<Platform> platform) throws IOException {
        Resolution found = resolve(reference);
        try (Pin _ = store.pin(List.of(found.image().digest()))) {
            Image image = reader.read(reference, found.image(), platform);
            store.name(reference, found.image(), false);
            return new Resolved(allowed(image), found.warning(), found.isSuspect());
        }
    }

    private Resolution resolve(Reference reference) throws IOException {
        if (reference.digest().isPresent()) {
            return new Resolution(fetcher.find(reference), Optional.empty());
        }
        Optional<Named> imported = store.find(reference).filter(Named::kept);
        if (imported.isEmpty()) {
            return tags.resolve(reference);
        }
        // Only its name is left, as after a restore. A registry's image of that name is another one.
        try {
            return new Resolution(
                    members.find(reference.pinned(imported.get().image().digest())), Optional.empty());
        } catch (ImageFault e) {
            throw new ImageFault(
                    ("The image %s was imported on this node, which has lost it, and no reachable member has it."
                                    + " Import it again, or run `container forget %1$s`.")
                            .formatted(reference.familiar()),
                    e);
        }
    }

    /// Fetches the layers of an image without unpacking them, so that members get them from this node.
    ///
    /// @throws ImageFault if a layer cannot be had, or there is no room
    public void fetchLayers(Image image) throws ImageFault {
        try (Pin _ = store.pin(image.parts())) {
            for (Descriptor layer : image.layers()) {
                fetcher.fetch(image.reference(), layer);
            }
        } catch (IOException e) {
            throw fault(
                    "The image %s cannot be fetched".formatted(image.reference().familiar()), e);
        }
    }

    private Image allowed(Image image) throws IOException {
        Reference name = image.reference();
        boolean imported = !name.tag().isEmpty() && isImported(name.tagged(name.tag()));
        (imported ? memberSignatures : signatures).check(name, image.documents(), policy);
        return image;
    }

    /// Unpacks an image's layers into directories, and downloads missing ones. Images share their common
    /// layers. Close the result when the container is removed.
    ///
    /// @throws ImageFault if a layer cannot be had, does what no layer may, or there is no room
    public Unpacked unpack(Image image) throws ImageFault {
        Pin pin = store.pin(image.parts());
        List<Future<Layer>> all = new ArrayList<>();
        try {
            allowed(image);
            for (int i = 0; i < image.layers().size(); i++) {
                Descriptor blob = image.layers().get(i);
                Digest content = image.contents().get(i);
                all.add(workers.begin(() -> layer(image, blob, content, content, LowerLayers.NONE)));
            }
            List<Path> folders = new ArrayList<>();
            for (int i = 0; i < all.size(); i++) {
                Layer layer = all.get(i).get();
                var lower = new LowerLayers(folders);
                if (lower.affect(layer.folder(), layer.implied())) {
                    layer = layer(
                            image,
                            image.layers().get(i),
                            layer.digest(),
                            image.stacks().get(i),
                            lower);
                }
                if (layer.opaque()) {
                    folders.clear();
                }
                folders.add(layer.folder());
            }
            return new Unpacked(folders, pin);
        } catch (IOException | RejectedExecutionException | CancellationException e) {
            pin.close();
            throw fault(
                    "The image %s cannot be unpacked"
                            .formatted(image.reference().familiar()),
                    e);
        } catch (ExecutionException e) {
            pin.close();
            throw fault(
                    "The image %s cannot be unpacked"
                            .formatted(image.reference().familiar()),
                    e.getCause());
        } catch (InterruptedException e) {
            pin.close();
            Thread.currentThread().interrupt();
            throw new ImageFault(
                    "Unpacking %s was interrupted.".formatted(image.reference().familiar()), e);
        } finally {
            all.forEach(each -> each.cancel(true));
        }
    }

    private Layer layer(Image image, Descriptor blob, Digest content, Digest key, LowerLayers lower)
            throws IOException {
        Optional<Layer> there = store.layer(key);
        if (there.isPresent()) {
            return there.get();
        }
        fetcher.fetch(image.reference(), blob);
        try {
            return workers.compute(() -> store.layer(blob.digest(), content, key, lower));
        } catch (ImageFault e) {
            if (store.isSound(blob.digest())) {
                throw e;
            }
            LOG.log(System.Logger.Level.WARNING, "{0} was damaged on the disk, and is fetched again", blob.digest(), e);
            fetcher.fetch(image.reference(), blob);
            return workers.compute(() -> store.layer(blob.digest(), content, key, lower));
        }
    }

    /// Keeps layers that a container uses which outlived the process that unpacked them. To be called before anything
    /// else, or they may be removed.
    ///
    /// @param layers as [Unpacked#layers] gave them
    public Unpacked hold(List<Path> layers) {
        List<Digest> digests = layers.stream()
                .flatMap(folder -> store.layer(folder).stream())
                .map(Layer::digest)
                .toList();
        return new Unpacked(layers, store.pin(digests));
    }

    /// Imports an OCI layout, as a directory or archive, or the output of `docker save`.
    ///
    /// @param name by which it is known from now on
    /// @throws ImageFault if there is none, it is damaged, or has nothing for any node
    public Image importFrom(Path layoutOrTar, Reference name) throws ImageFault {
        try {
            return new Imports(store)
                    .add(
                            layoutOrTar,
                            name,
                            found -> reader.read(name, found, Optional.of(platforms.readableImport(name, found))));
        } catch (IOException e) {
            throw fault("%s cannot be imported".formatted(layoutOrTar), e);
        }
    }

    /// Signs an image that is here. The signature goes where the image goes: to members and registries.
    public void sign(Image image, Signer signer) throws ImageFault {
        try {
            signatures.sign(image.reference(), described(image), signer);
        } catch (IOException e) {
            throw fault(
                    "The image %s cannot be signed".formatted(image.reference().familiar()), e);
        }
    }

    /// Gives a registry an image that is here as a whole, with its signatures.
    ///
    /// @param to where, and by which name
    public void push(Image image, Reference to) throws ImageFault {
        try (Pin _ = store.pin(image.parts())) {
            fetchLayers(image);
            registries.push(store, image.reference(), to, described(image));
        } catch (IOException e) {
            throw fault(
                    "The image %s cannot be pushed to %s"
                            .formatted(image.reference().familiar(), to),
                    e);
        }
    }

    /// Asks a registry whether it accepts credentials.
    ///
    /// @throws IOException if it gives no answer
    public boolean accepts(String registry, Login login) throws IOException {
        return registries.accepts(registry, login);
    }

    private Descriptor described(Image image) throws IOException {
        return store.described(image.reference())
                .orElseThrow(() -> new ImageFault("The image is no longer on this node."));
    }

    /// What says what to do stays as it is; of the rest the reason is told.
    private static ImageFault fault(String what, Throwable e) {
        return e instanceof ImageFault fault
                ? fault
                : new ImageFault("%s: %s".formatted(what, ImageFault.reason(e)), e);
    }

    /// Ends what is being fetched and unpacked; what was begun is gone on with next time.
    @Override
    public void close() {
        workers.close();
    }
}
