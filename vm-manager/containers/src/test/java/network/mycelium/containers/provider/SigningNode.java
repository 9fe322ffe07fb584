package network.mycelium.containers.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.Architectures;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.images.document.MediaTypes;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.store.ImageStore;
import network.mycelium.containers.provider.admission.Admission;
import network.mycelium.containers.provider.deploy.DeploymentDirectives;
import network.mycelium.containers.provider.namespace.Tenants;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import org.osgi.framework.BundleContext;

/// An operator's node that admits and signs deployments in memory. Its engine is never started, and only stores images.
public final class SigningNode implements AutoCloseable {
    public final List<Directive> directives = new ArrayList<>();
    /// The statements of tenants, by namespace.
    public final Map<String, Statement> namespaces = new HashMap<>();

    public final Director director =
            Fakes.of(Director.class, Map.of("directives", _ -> directives, "nodes", _ -> List.of()));
    public final Statements statements = Fakes.of(
            Statements.class,
            Map.of(
                    "of", _ -> List.copyOf(namespaces.values()),
                    "find", given -> Optional.ofNullable(namespaces.get((String) given.get(1))),
                    "proposals", _ -> List.of(),
                    "publish", given -> publish((String) given.get(1), (byte[]) given.get(2))));
    public final Tenants tenants = new Tenants(statements, director);
    public final Sealed sealed = new Sealed();
    public final Engine engine;
    public final Admission admission;
    public final DeploymentDirectives directing;

    private Instant time = Instant.EPOCH;

    public SigningNode(Path home) throws IOException {
        var defaults = (ContainersConfig) Proxy.newProxyInstance(
                ContainersConfig.class.getClassLoader(),
                new Class<?>[] {ContainersConfig.class},
                (_, method, _) -> method.getDefaultValue());
        engine = new Engine(
                Fakes.of(BundleContext.class, Map.of("getProperty", _ -> home.toString())),
                defaults,
                Fakes.of(Host.class, Map.of("id", _ -> PeerId.ofPublicKey(new byte[36]))),
                null,
                null,
                sealed,
                tenants);
        admission = new Admission(engine, director, tenants);
        directing = new DeploymentDirectives(engine.addresses(), director);
    }

    public Statement publish(String namespace, byte[] quota) {
        time = time.plusSeconds(1);
        namespaces.put(namespace, new Statement(Tenants.KIND, namespace, 1, time, Statement.NEVER, quota, List.of()));
        return namespaces.get(namespace);
    }

    /// The deployment `web.shop`, unless the fields say otherwise. They are JSON with single quotes.
    public Document wanted(String fields) {
        Map<String, Object> all = new HashMap<>(Map.of("name", "web", "namespace", "shop", "image", "a"));
        all.putAll(Document.fieldsOf("{" + fields.replace('\'', '"') + "}"));
        return directing.changed(admission.withDefaults(all), true);
    }

    /// Without a check, as a concurrent writer does.
    public Deployment sign(Document document) {
        Directive next = directing.directive(document);
        directives.removeIf(each -> each.key().equals(next.key()));
        directives.add(next);
        return document.deployment();
    }

    public Deployment deploy(Document document) {
        admission.check(document.deployment());
        return sign(document);
    }

    /// Stores an image of one layer.
    ///
    /// @param imported false for one that came from a registry
    public Descriptor store(String name, String layer, boolean imported) throws IOException {
        ImageStore store = engine.images().store();
        Digest content = store.put(layer.getBytes(UTF_8));
        String config = """
                {"architecture": "%s", "os": "linux", "rootfs": {"type": "layers", "diff_ids": ["%s"]}}""".formatted(Architectures.here(), content);
        String part = "{\"mediaType\": \"%s\", \"digest\": \"%s\", \"size\": %d}";
        byte[] manifest = "{\"schemaVersion\": 2, \"mediaType\": \"%s\", \"config\": %s, \"layers\": [%s]}"
                .formatted(
                        MediaTypes.MANIFEST,
                        part.formatted(MediaTypes.CONFIG, store.put(config.getBytes(UTF_8)), config.length()),
                        part.formatted(MediaTypes.LAYER, content, layer.length()))
                .getBytes(UTF_8);
        var image = new Descriptor(MediaTypes.MANIFEST, store.put(manifest), manifest.length);
        store.name(Reference.parse(name), image, imported);
        return image;
    }

    @Override
    public void close() {
        engine.images().close();
    }
}
