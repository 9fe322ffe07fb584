package network.mycelium.containers.provider.service;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Director.Candidate;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Director.RefusedException;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.containers.DeploymentChange;
import network.mycelium.containers.DeploymentListener;
import network.mycelium.containers.DeploymentRequest;
import network.mycelium.containers.DeploymentStatus;
import network.mycelium.containers.Deployments;
import network.mycelium.containers.JobRunStatus;
import network.mycelium.containers.ReplicaStatus;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.DiskOrder;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.deploy.DeploymentDirectives;
import network.mycelium.containers.provider.deploy.DocumentAdmission;
import network.mycelium.containers.provider.deploy.ImagePinning;
import network.mycelium.containers.provider.deploy.MachineChanges;
import network.mycelium.containers.provider.deploy.ReportedProblems;
import network.mycelium.containers.provider.deploy.RolloutWait;
import network.mycelium.containers.provider.deploy.SealedVariables;
import network.mycelium.containers.provider.deploy.SealedVariables.Sealing;
import network.mycelium.containers.provider.deploy.VariableProjections;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.image.ImageHolders;
import network.mycelium.containers.provider.job.JobRuns;
import network.mycelium.containers.provider.serve.Services;
import network.mycelium.containers.provider.volume.VolumeKeys;
import network.mycelium.containers.provider.volume.Volumes;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// The one path of `container deploy`, `scale` and `undeploy`, and of the bundles that do the same. Thread-safe.
@Component
public final class DeploymentService implements Deployments {
    private static final String DIRECTIVE = "directive";
    private static final Duration WATCH_PERIOD = Duration.ofMillis(500);

    private final Engine engine;
    private final Director director;
    private final InstanceStates states;
    private final DeploymentDirectives directives;
    private final MachineChanges machines;
    private final SealedVariables variables;
    private final Services services;
    private final DocumentAdmission admission;
    private final JobRuns jobs;
    private final Statements statements;
    private final SealedStatements sealed;
    private final Set<ControlLoop> watches = ConcurrentHashMap.newKeySet();
    /// By instance. Watches read all deployments twice a second, which must not decrypt them each time.
    private final Map<String, OpenedDocument> opened = new ConcurrentHashMap<>();
    /// Guarded by this.
    private boolean closed;

    private record OpenedDocument(Document signed, String text) {}

    @Activate
    public DeploymentService(
            @Reference Engine engine,
            @Reference Director director,
            @Reference InstanceStates states,
            @Reference Services services,
            @Reference Volumes volumes,
            @Reference DocumentAdmission admission,
            @Reference JobRuns jobs,
            @Reference Statements statements,
            @Reference SealedStatements sealed) {
        this.engine = engine;
        this.director = director;
        this.states = states;
        this.directives = new DeploymentDirectives(engine.addresses(), director, volumes::near);
        this.machines = new MachineChanges(director, directives, states, sealed);
        this.variables = new SealedVariables(directives, sealed);
        this.services = services;
        this.admission = admission;
        this.jobs = jobs;
        this.statements = statements;
        this.sealed = sealed;
    }

    @Override
    public DeploymentChange apply(DeploymentRequest request) throws IOException, RefusedException {
        Map<String, Object> fields = Document.fieldsOf(request.document());
        Optional<DiskOrder> order = diskOrder(request);
        ImagePinning pinning = pinning(request, true);
        var change = new AtomicReference<MachineChanges.Change>();
        String instance = DeploymentDirectives.instance(fields);
        Set<String> spare = variables.usedBy(instance);
        try {
            Directive signed = director.change(
                    DeploymentDirectives.key(instance),
                    _ -> {
                        Sealing sealing = variables.seal(wanted(fields, request, pinning));
                        change.set(machines.check(sealing.document(), order));
                        Document document = machines.seal(change.get());
                        VolumeKeys.prepare(document.deployment(), sealed);
                        Directive directive = directives.directive(document);
                        variables.publish(sealing, spare);
                        return directive;
                    },
                    request.isForced());
            Optional<String> pending = pending(signed);
            spare.removeAll(SealedVariables.usedBy(signed));
            if (pending.isEmpty()) {
                machines.signed(change.get());
            }
            List<String> notes = new ArrayList<>(change.get().notes());
            jobs.provideStore(change.get().document().deployment()).ifPresent(notes::add);
            return change(signed, pending, notes);
        } catch (IOException | RefusedException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            // An IdentityException: the callback has only one type parameter for all that it throws.
            throw new RefusedException(e.getMessage(), e);
        } finally {
            variables.release(spare);
        }
    }

    @Override
    public List<Candidate> explain(DeploymentRequest request) throws IOException {
        Document wanted = variables
                .seal(wanted(Document.fieldsOf(request.document()), request, pinning(request, false)))
                .document();
        return director.explain(
                directives.directive(machines.check(wanted, diskOrder(request)).document()));
    }

    private static Optional<DiskOrder> diskOrder(DeploymentRequest request) {
        return request.hasNewDisk() ? MachineChanges.order(Optional.empty()) : Optional.empty();
    }

    private ImagePinning pinning(DeploymentRequest request, boolean fetches) {
        return new ImagePinning(
                engine,
                directives,
                fetches,
                request.warnings()
                        .<ImagePinning.Warnings>map(receiver -> receiver::accept)
                        .orElse(ImagePinning.REFUSE));
    }

    /// The current deployment with these fields changed, or these fields alone.
    private Document wanted(Map<String, Object> fields, DeploymentRequest request, ImagePinning pinning)
            throws IOException {
        Directive before = request.isPatch() ? directives.all().get(DeploymentDirectives.instance(fields)) : null;
        Document document = directives.changed(
                before == null
                        ? fields
                        : DeploymentDirectives.merged(
                                variables.opened(directives.standing(before)).fields(), fields),
                true);
        document = directives.changed(admission.withDefaults(document.fields()), true);
        requireKnown(document);
        Document pinned = pinning.pinned(document, fields.containsKey("image"));
        admission.check(pinned.deployment());
        return pinned;
    }

    private static void requireKnown(Document document) {
        if (!document.unknown().isEmpty()) {
            throw new IllegalArgumentException("Unknown deployment fields: %s. See docs/containers.md."
                    .formatted(String.join(", ", document.unknown())));
        }
    }

    @Override
    public DeploymentChange scale(String name, int replicas, boolean force) throws RefusedException {
        Object count = replicas == ALL_NODES ? "all" : replicas;
        Directive signed = director.change(
                DeploymentDirectives.key(name),
                _ -> {
                    Directive scaled = directives.scaled(name, count);
                    admission.check(DeploymentDirectives.document(scaled).deployment());
                    return scaled;
                },
                force);
        return change(signed, pending(signed), List.of());
    }

    @Override
    public Optional<String> delete(String name) throws RefusedException {
        Directive directive = directives.named(name);
        director.withdraw(directive.key());
        variables.releaseAll(DeploymentDirectives.document(directive).deployment());
        try {
            machines.release(
                    Optional.of(DeploymentDirectives.document(directive).deployment()));
        } catch (IdentityException e) {
            throw new RefusedException(e.getMessage(), e);
        }
        return pending(directive);
    }

    private Optional<String> pending(Directive directive) {
        if (!statements.waits(DIRECTIVE, directive.key())) {
            return Optional.empty();
        }
        var text = new StringBuilder(statements.told(DIRECTIVE, directive.key()));
        Set<String> secrets = SealedVariables.usedBy(directive);
        secrets.stream()
                .filter(secret -> statements.waits(SealedStatements.SECRET, secret))
                .forEach(secret -> text.append(" Its variables need `network approve secret %s`.".formatted(secret)));
        // A volume's key and the Raft store have proposals of their own.
        if (statements.proposals().stream()
                .map(Statement::key)
                .anyMatch(key -> !key.startsWith(Directed.COMPONENT + "/") && !VariableProjections.isGenerated(key))) {
            text.append(" It may also need others that `network proposals` lists.");
        }
        return Optional.of(text.toString());
    }

    private DeploymentChange change(Directive signed, Optional<String> pending, List<String> notes) {
        return new SignedChange(
                signed, pending, List.copyOf(notes), services, new ImageHolders(engine, director), jobs);
    }

    @Override
    public Optional<DeploymentStatus> get(String name) {
        return Optional.ofNullable(directives.all().get(name))
                .map(directive -> status(directive, director.nodes(), VolumeSizes.of(states.copies())));
    }

    @Override
    public List<DeploymentStatus> list() {
        List<NodeReport> nodes = director.nodes();
        VolumeSizes sizes = VolumeSizes.of(states.copies());
        Map<String, Directive> all = directives.all();
        opened.keySet().retainAll(all.keySet());
        return all.values().stream()
                .map(directive -> status(directive, nodes, sizes))
                .toList();
    }

    private DeploymentStatus status(Directive directive, List<NodeReport> nodes, VolumeSizes sizes) {
        Document document = directives.standing(directive);
        Deployment deployment = document.deployment();
        long ready = RolloutWait.ready(deployment, services.of(deployment), 0);
        return new DeploymentSnapshot(
                deployment.instance(),
                shown(document),
                deployment.revision(),
                deployment.address(),
                deployment.replicas() == Deployment.EVERYWHERE
                        ? director.placement(directive).size()
                        : deployment.replicas(),
                (int) ready,
                ReportedProblems.of(director, directive, nodes),
                services.of(deployment).filter(ServiceView::ownsReplicas).stream()
                        .flatMap(view -> view.replicas().stream())
                        .map(replica -> new ReplicaStatus(
                                replica.name(),
                                replica.node(),
                                replica.address()
                                        .map(InetAddress::getHostAddress)
                                        .orElse(""),
                                replica.serving(),
                                replica.revision()))
                        .toList(),
                Directed.document(directive).orElseThrow(),
                sizes.of(deployment));
    }

    private String shown(Document signed) {
        OpenedDocument known = opened.get(signed.deployment().instance());
        if (known != null && known.signed().equals(signed)) {
            return known.text();
        }
        Document shown = variables.shown(signed);
        if (!shown.equals(signed)) {
            opened.put(signed.deployment().instance(), new OpenedDocument(signed, shown.text()));
        }
        return shown.text();
    }

    @Override
    public void validate(String document) {
        Document wanted = Document.of(admission.withDefaults(Document.fieldsOf(document)));
        requireKnown(wanted);
        admission.check(wanted.deployment());
    }

    @Override
    public String addressOf(String name) {
        return directives.address(name);
    }

    @Override
    public List<JobRunStatus> runs(String name) throws IOException {
        return jobs.runs(DeploymentDirectives.document(directives.named(name)).deployment());
    }

    @Override
    public synchronized AutoCloseable watch(DeploymentListener listener) {
        if (closed) {
            throw new IllegalStateException("The component containers has stopped.");
        }
        var watch = new DeploymentWatch(listener);
        ControlLoop loop = ControlLoop.every("deployment-watch", WATCH_PERIOD, () -> watch.report(list()));
        watches.add(loop.start());
        return () -> {
            watches.remove(loop);
            loop.close();
        };
    }

    @Deactivate
    public synchronized void deactivate() {
        closed = true;
        watches.forEach(ControlLoop::close);
        watches.clear();
    }
}
