package network.mycelium.containers.provider.deploy;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import network.mycelium.component.DesiredKind;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Discovery;
import network.mycelium.containers.core.Driver;
import network.mycelium.containers.core.Machine;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.deploy.SealedVariables.Sealing;
import network.mycelium.containers.provider.volume.VolumeKeys;
import network.mycelium.containers.provider.volume.Volumes;
import network.mycelium.identity.SealedStatements;
import network.mycelium.node.command.Access;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Deployments as parts of a file that says what the network should run: the documents that `container deploy --file`
/// takes, each under its name.
@Component
public final class DeploymentParts implements DesiredKind {
    private static final String NAME = "name";
    private static final String NAMESPACE = "namespace";
    private static final String IMAGE = "image";
    private static final String PORTS = "ports";
    /// What the part's own name says, and what the network chose.
    private static final Set<String> NOT_SAID = Set.of(
            NAME,
            NAMESPACE,
            "address",
            Discovery.ADDRESS_BLOCKS,
            "uid",
            "revision",
            Document.IMAGE_VOLUMES,
            Document.IMAGE_HEALTH,
            Document.IMAGE_PORTS,
            Document.IMAGE_ARCHITECTURES,
            Document.TENANT,
            Machine.Assigned.FIELD);

    private final Director director;
    private final DeploymentDirectives directing;
    private final MachineChanges machines;
    private final SealedVariables variables;
    private final Preparation preparation;

    @Activate
    public DeploymentParts(
            @Reference Engine engine,
            @Reference Director director,
            @Reference InstanceStates states,
            @Reference SealedStatements sealed,
            @Reference DocumentAdmission admission,
            @Reference Volumes volumes) {
        this(
                new MachineChanges(
                        director,
                        new DeploymentDirectives(engine.addresses(), director, volumes::near),
                        states,
                        sealed),
                new Preparation() {
                    @Override
                    public Map<String, Object> withDefaults(Map<String, Object> fields) {
                        return admission.withDefaults(fields);
                    }

                    @Override
                    public Document prepare(Document document, DeploymentDirectives directing) throws Exception {
                        Document pinned = new ImagePinning(engine, directing).pinned(document, false);
                        admission.check(pinned.deployment());
                        VolumeKeys.prepare(pinned.deployment(), sealed);
                        return pinned;
                    }

                    @Override
                    public void findImage(Document document, DeploymentDirectives directing) throws Exception {
                        new ImagePinning(engine, directing).pinned(document, false);
                    }
                });
    }

    DeploymentParts(MachineChanges machines, Preparation preparation) {
        this.director = machines.director();
        this.directing = machines.directing();
        this.machines = machines;
        this.variables = new SealedVariables(directing, machines.sealed());
        this.preparation = preparation;
    }

    /// What has to be there before a document is signed.
    interface Preparation {
        /// See [DocumentAdmission#withDefaults].
        default Map<String, Object> withDefaults(Map<String, Object> fields) {
            return fields;
        }

        /// @return the document with what its image says
        Document prepare(Document document, DeploymentDirectives directing) throws Exception;

        /// Fails as [#prepare] would for a missing image, and signs nothing.
        default void findImage(Document document, DeploymentDirectives directing) throws Exception {}
    }

    @Override
    public String name() {
        return "deployments";
    }

    @Override
    public String statement() {
        return "directive";
    }

    @Override
    public String key(String part) {
        return DeploymentDirectives.key(part);
    }

    @Override
    public Map<String, Map<String, Object>> present() {
        return presentFor(Access.RESTRICTED);
    }

    @Override
    public Map<String, Map<String, Object>> presentFor(Access caller) {
        boolean opens = caller.compareTo(Access.STANDARD) >= 0;
        Map<String, Map<String, Object>> all = new TreeMap<>();
        directing
                .all()
                .forEach((instance, directive) ->
                        all.put(instance, opens ? fields(directive) : fields(directing.standing(directive))));
        return all;
    }

    private Map<String, Object> fields(Directive directive) {
        return fields(variables.shown(directing.standing(directive)));
    }

    private static Map<String, Object> fields(Document document) {
        Map<String, Object> fields = new LinkedHashMap<>(document.fields());
        fields.keySet().removeAll(NOT_SAID);
        return fields;
    }

    @Override
    public Change change(String part, Map<String, Object> fields) {
        Optional<Directive> read = Optional.ofNullable(directing.all().get(part));
        Optional<Map<String, Object>> before = read.map(this::fields);
        Map<String, Object> said = preparation.withDefaults(said(part, fields));
        before.ifPresent(old -> keepImage(said, old));
        before.ifPresent(old -> CompanionImages.keep(said, old));
        for (String field : List.of(
                Document.IMAGE_VOLUMES, Document.IMAGE_HEALTH, Document.IMAGE_PORTS, Document.IMAGE_ARCHITECTURES)) {
            read.map(directive -> directing.standing(directive).fields())
                    .filter(old -> old.get(IMAGE).equals(said.get(IMAGE)) && old.containsKey(field))
                    .ifPresent(old -> said.put(field, old.get(field)));
        }
        Document wanted = directing.changed(said, true);
        if (!wanted.unknown().isEmpty()) {
            String[] unknown = wanted.unknown().getFirst().split(" ", 2);
            throw new IllegalArgumentException("%s: a deployment has no such field%s"
                    .formatted(unknown[0], unknown.length < 2 ? "" : " " + unknown[1]));
        }
        Sealing planned = variables.seal(wanted);
        Document signed = read.isPresent() ? checked(planned.document()) : planned.document();
        Map<String, Object> after = fields(variables.opened(new Sealing(signed, planned.added())));
        // Those of the image, which nobody said.
        before.map(old -> old.get(PORTS)).ifPresent(ports -> after.putIfAbsent(PORTS, ports));
        return new Change(before, Optional.of(after), new Deed() {
            @Override
            public void run(boolean force) throws Exception {
                if (!force) {
                    variables.requireValues(wanted.deployment());
                }
                // Computed again, because other deployments may have taken addresses meanwhile.
                Document ready = preparation.prepare(directing.changed(said, true), directing);
                Sealing sealing = variables.seal(ready);
                MachineChanges.Change change = machines.check(sealing.document(), Optional.empty());
                Directive directive = directing.directive(machines.seal(change));
                Set<String> spare = variables.usedBy(part);
                try {
                    variables.publish(sealing, spare);
                    director.replace(read, directive, force);
                    // Also while it waits for further signatures.
                    spare.removeAll(SealedVariables.usedBy(directive));
                } finally {
                    variables.release(spare);
                }
                machines.signed(change);
            }

            @Override
            public Optional<Directive> directive() {
                return Optional.of(directing.directive(planned.document()));
            }

            @Override
            public void prepare() throws Exception {
                preparation.findImage(wanted, directing);
            }
        });
    }

    /// As it would be signed, so that unchanged user data is no difference.
    private Document checked(Document wanted) {
        try {
            return machines.check(wanted, Optional.empty()).document();
        } catch (IOException e) {
            throw new IllegalArgumentException("machine: " + e.getMessage(), e);
        }
    }

    /// With the name that the part has.
    private static Map<String, Object> said(String part, Map<String, Object> fields) {
        int dot = part.indexOf('.');
        Map<String, Object> said = new LinkedHashMap<>();
        said.put(NAME, dot < 0 ? part : part.substring(0, dot));
        said.put(NAMESPACE, dot < 0 ? Deployment.DEFAULT_NAMESPACE : part.substring(dot + 1));
        fields.forEach((field, value) -> {
            Object named = said.putIfAbsent(field, value);
            if (named != null && !named.equals(value) || NOT_SAID.contains(field) && named == null) {
                throw new IllegalArgumentException(
                        "%s: leave this out; the deployment is called %s, and the network chooses the rest"
                                .formatted(field, part));
            }
        });
        return said;
    }

    /// What is called as the image that runs is that image, whatever its name means by now: so the same file changes
    /// nothing.
    private static void keepImage(Map<String, Object> said, Map<String, Object> before) {
        if (Driver.isBuiltIn(String.valueOf(said.getOrDefault("driver", Driver.CONTAINER)))
                && said.get(IMAGE) instanceof String image
                && before.get(IMAGE) instanceof String old
                && ImagePinning.isSame(image, old)) {
            said.put(IMAGE, old);
            if (before.containsKey(PORTS)) {
                said.putIfAbsent(PORTS, before.get(PORTS));
            }
        }
    }

    @Override
    public Change removal(String part) {
        Optional<Directive> read = Optional.ofNullable(directing.all().get(part));
        return new Change(read.map(this::fields), Optional.empty(), force -> {
            director.withdraw(read.orElseThrow());
            Deployment removed = DeploymentDirectives.document(read.get()).deployment();
            variables.releaseAll(removed);
            machines.release(Optional.of(removed));
        });
    }
}
