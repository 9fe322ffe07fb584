package network.mycelium.containers.provider.deploy;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import network.mycelium.component.Architectures;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.containers.core.Companion;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.images.Image;
import network.mycelium.containers.images.Images;
import network.mycelium.containers.images.Resolved;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.ImageHealth;
import network.mycelium.containers.images.model.Platform;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.provider.Engine;

/// Finds out what an image's name means now, so that all nodes run the same, today and tomorrow.
///
/// @param fetches whether the layers are fetched too. Members then get them from this node, without a registry's login
/// @param warnings told if the image may be outdated, because its registry gave no answer
public record ImagePinning(Engine engine, DeploymentDirectives directing, boolean fetches, Warnings warnings) {
    public interface Warnings {
        /// @throws ImageFault to refuse the image
        void warn(String warning) throws ImageFault;

        /// A warning that is no reason to refuse the image.
        default void note(String warning) throws ImageFault {
            warn(warning);
        }
    }

    /// For callers that cannot show a warning: they refuse an image that may be outdated.
    public static final Warnings REFUSE = new Warnings() {
        @Override
        public void warn(String warning) throws ImageFault {
            throw new ImageFault(warning + " Add the digest to the image's name to use it.");
        }

        @Override
        public void note(String warning) {
            System.getLogger(ImagePinning.class.getName()).log(Level.WARNING, "{0}", warning);
        }
    };

    ImagePinning(Engine engine, DeploymentDirectives directing) {
        this(engine, directing, true, REFUSE);
    }

    /// With the digest of its image; and with the ports that the image names, if nobody else named any.
    ///
    /// @param again whether the name is looked up though there is a digest
    /// @throws ImageFault if nobody has the image, with where it was looked for
    public Document pinned(Document document, boolean again) throws ImageFault {
        if (!document.deployment().driver().isBuiltIn()) {
            // Its driver decides what the image means.
            return document;
        }
        return withArchitectures(pinMain(pinCompanions(document), again), again);
    }

    private Document withArchitectures(Document pinned, boolean again) throws ImageFault {
        Deployment deployment = pinned.deployment();
        Optional<List<String>> known =
                directing.withSameImages(deployment).map(old -> old.placement().imageArchitectures());
        if (known.isPresent() && !again) {
            return pinned.with(Document.IMAGE_ARCHITECTURES, known.get().isEmpty() ? null : known.get());
        }
        Images images = engine.images(deployment.namespace());
        Map<String, List<String>> byImage = new LinkedHashMap<>();
        for (String image : deployment.images()) {
            byImage.put(image, images.architectures(Reference.parse(image)));
        }
        List<String> shared = new ArrayList<>(byImage.get(deployment.image()));
        byImage.values().forEach(shared::retainAll);
        if (shared.isEmpty()) {
            throw new ImageFault("The images of %s have no architecture in common: %s."
                    .formatted(
                            deployment.instance(),
                            byImage.entrySet().stream()
                                    .map(each ->
                                            "%s has %s".formatted(each.getKey(), String.join(", ", each.getValue())))
                                    .collect(Collectors.joining("; "))));
        }
        Document result = pinned.with(Document.IMAGE_ARCHITECTURES, shared);
        List<String> usable = result.deployment().placement().usableArchitectures();
        if (fetches) {
            for (String image : deployment.images()) {
                fetchForOthers(images, Reference.parse(image), usable, directing.nodes(), warnings);
            }
        }
        return result;
    }

    /// Fetches an image for the other architectures of the network, whose nodes may have no access to the registry.
    ///
    /// @param wanted the architectures on which it may run
    public static void fetchForOthers(
            Images images, Reference image, List<String> wanted, List<NodeReport> nodes, Warnings warnings)
            throws ImageFault {
        for (String architecture : wanted) {
            if (!architecture.equals(Architectures.here())
                    && nodes.stream().map(Architectures::of).anyMatch(architecture::equals)) {
                try {
                    images.fetchLayers(images.find(image, Platform.of(architecture)));
                } catch (ImageFault e) {
                    warnings.note("The nodes with %s have to download %s themselves. %s"
                            .formatted(architecture, image.familiar(), e.getMessage()));
                }
            }
        }
    }

    private Document pinCompanions(Document document) throws ImageFault {
        Map<String, String> pinned = new TreeMap<>();
        for (Companion each : document.deployment().pod().companions()) {
            Reference reference = Reference.parse(each.image());
            boolean isPinned = reference.digest().isPresent() && directing.uses(document.deployment(), each.image());
            if (!isPinned && !pinned.containsKey(each.image())) {
                pinned.put(
                        each.image(), resolve(document, reference).reference().familiar());
            }
        }
        if (pinned.isEmpty()) {
            return document;
        }
        Map<String, Object> fields = new LinkedHashMap<>(document.fields());
        CompanionImages.replace(fields, image -> pinned.getOrDefault(image, image));
        return directing.changed(fields, true);
    }

    private Image resolve(Document document, Reference reference) throws ImageFault {
        Images images = engine.images(document.deployment().namespace());
        Resolved found = images.renew(reference);
        if (found.isSuspect()) {
            warnings.warn(found.warning().orElseThrow());
        } else if (found.warning().isPresent()) {
            warnings.note(found.warning().get());
        }
        Image image = found.image();
        if (fetches) {
            images.fetchLayers(image);
        }
        return image;
    }

    private Document pinMain(Document document, boolean again) throws ImageFault {
        Reference reference = Reference.parse(document.deployment().image());
        if (!again && reference.digest().isPresent() && directing.isDeployed(document.deployment())) {
            return document;
        }
        Image image = resolve(document, reference);
        Map<String, Object> fields = new LinkedHashMap<>(document.fields());
        fields.put("image", image.reference().familiar());
        if (document.deployment().job().isPresent()) {
            // A job serves nothing, and an image's volume would only pin it to one node.
            fields.keySet().removeAll(List.of(Document.IMAGE_PORTS, Document.IMAGE_VOLUMES, Document.IMAGE_HEALTH));
            return directing.changed(fields, true);
        }
        ExposedPorts.apply(fields, image.config().ports());
        fields.remove(Document.IMAGE_VOLUMES);
        if (!image.config().volumes().isEmpty()
                && !document.deployment().setup().ignoreImageVolumes()
                && document.deployment().machine().isEmpty()) {
            fields.put(
                    Document.IMAGE_VOLUMES,
                    image.config().volumes().stream().sorted().toList());
        }
        fields.remove(Document.IMAGE_HEALTH);
        if (document.deployment().machine().isEmpty()) {
            image.config().health().ifPresent(check -> fields.put(Document.IMAGE_HEALTH, health(check)));
        }
        // Another image behind the same tag is another revision.
        return directing.changed(fields, true);
    }

    /// In the form and within the limits of the field `health`.
    static Map<String, Object> health(ImageHealth check) {
        long interval = Math.clamp(check.interval().toSeconds(), 1, 3600);
        long failures = Math.clamp(check.retries(), 1, 1000);
        // Unlike Docker, a failed check restarts the program, so it gets at least the usual time to start.
        long start = Math.clamp(check.startPeriod().toSeconds(), 60, 86_400);
        return new TreeMap<>(Map.of(
                "command", check.command(),
                "intervalSeconds", interval,
                "timeoutSeconds", (long) Math.clamp(check.timeout().toSeconds(), 1, 3600),
                "startSeconds", start,
                "failures", failures));
    }

    /// Whether an image is called as one that runs, though its name may mean another one by now.
    ///
    /// @param present with a digest
    /// @throws IllegalArgumentException if the first one is no name of an image
    static boolean isSame(String image, String present) {
        try {
            Reference wanted = Reference.parse(image);
            Reference runs = Reference.parse(present);
            return wanted.equals(runs)
                    || wanted.digest().isEmpty()
                            && wanted.registry().equals(runs.registry())
                            && wanted.repository().equals(runs.repository())
                            && wanted.tag().equals(runs.tag().isEmpty() ? "latest" : runs.tag());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("image: " + e.getMessage(), e);
        }
    }
}
