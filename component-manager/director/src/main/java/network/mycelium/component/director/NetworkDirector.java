package network.mycelium.component.director;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.DirectedComponents;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Resources;
import network.mycelium.component.Director;
import network.mycelium.component.InstanceHealth;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.component.RolloutGate;
import network.mycelium.component.director.check.DirectiveChecks;
import network.mycelium.component.director.check.FrameworkNode;
import network.mycelium.component.director.fence.FencedComponents;
import network.mycelium.component.director.instance.DirectedInstances;
import network.mycelium.component.director.instance.Explanation;
import network.mycelium.component.director.instance.InstanceDirection;
import network.mycelium.component.director.member.FailureDetector;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.Machine;
import network.mycelium.component.director.member.NetworkRoles;
import network.mycelium.component.director.member.NetworkView;
import network.mycelium.component.director.member.ObservedState;
import network.mycelium.component.director.member.Placement;
import network.mycelium.component.director.member.PolicyReport;
import network.mycelium.component.director.publish.DirectivePublisher;
import network.mycelium.component.director.report.DirectionNews;
import network.mycelium.component.director.report.ReconcileProgress;
import network.mycelium.component.director.rollout.RolloutStateFile;
import network.mycelium.component.director.rollout.Rollouts;
import network.mycelium.component.director.state.NodeLedger;
import network.mycelium.component.director.statement.DesiredState;
import network.mycelium.component.fence.Fencing;
import network.mycelium.component.state.DrainParticipant.Remaining;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.OwnerPolicy;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.Host;
import network.mycelium.node.event.NodeEventListener;
import network.mycelium.node.resources.Grants;
import network.mycelium.node.status.NodeStatus;
import network.mycelium.repository.RepositoryIndex;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.Designate;

/// Looks at the directives and at who is there whenever one of them changes ([DirectorLoop]), and does this
/// node's part. What it last decided needs nobody else: without any network the same components come up
/// again.
@Component(service = Director.class, configurationPid = DirectorConfig.PID)
@Designate(ocd = DirectorConfig.class)
public final class NetworkDirector implements Director, ReconcileProgress {
    private static final Logger LOG = System.getLogger(NetworkDirector.class.getName());

    private final Host host;
    private final NetworkIdentity identity;
    private final Statements statements;
    private final DirectivePublisher publisher;
    private final DesiredState desired;
    private final Presence presence;
    private final NetworkRoles roles;
    private final DirectedInstances directedComponents;
    private final Maintenance maintenance;
    private final FencedComponents fenced;
    private final ComponentLoader loader;
    private final OutcomeApplier applier;
    private final DirectiveChecks checks;
    private final Resources resources = Machine.resources();
    private final ReportPublisher reports;
    private final HeapGuard heap = new HeapGuard();
    private final ObservedState observed;
    private final FailureDetector detector;
    private final Rollouts rollouts;
    private final Scheduler scheduler;
    private final InstanceDirection instances;
    private final NodeLedger ledger;
    private final BootPhase phase;
    private final long booted;
    /// There while this node belongs to a network.
    private final Path genesis;
    private final DirectorLoop loop = new DirectorLoop(this::look, heap, System::nanoTime);
    private final long startedNanos = System.nanoTime();
    private final DirectionNews news = new DirectionNews();
    private volatile DirectorConfig config;
    private volatile Scheduler.Outcome outcome = Scheduler.Outcome.NONE;
    private volatile List<LiveMember> living = List.of();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile NodeStatus status;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<NodeEventListener> listeners = List.of();

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<RolloutGate> gates = List.of();

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<InstanceHealth> healths = List.of();

    @Activate
    public NetworkDirector(
            BundleContext context,
            DirectorConfig config,
            @Reference Host host,
            @Reference NetworkIdentity identity,
            @Reference Statements statements,
            @Reference Presence presence,
            @Reference NetworkRoles roles,
            @Reference ComponentManager manager,
            @Reference DirectedComponents directedComponents,
            @Reference Fencing fencing,
            @Reference RepositoryIndex indexes,
            @Reference NodeLedger ledger,
            @Reference Grants grants) {
        this.ledger = ledger;
        this.host = host;
        this.identity = identity;
        this.statements = statements;
        this.desired = new DesiredState(statements);
        this.presence = presence;
        this.roles = roles;
        this.directedComponents = new DirectedInstances(directedComponents, () -> healths);
        this.booted = Long.parseLong(context.getProperty("mycelium.start"));
        Path state = Path.of(context.getProperty("mycelium.home"), "state");
        this.genesis = state.resolve("network/genesis");
        this.maintenance = new Maintenance(state.resolve("maintenance"), InstantSource.system());
        this.fenced = new FencedComponents(fencing, this.directedComponents, loop::wake, System::nanoTime);
        this.loader =
                new ComponentLoader(manager, directedComponents, indexes::sources, heap, loop::wake, System::nanoTime);
        this.checks = new DirectiveChecks(new FrameworkNode(context, manager), loop::wake);
        this.applier = new OutcomeApplier(loader, this.directedComponents);
        this.observed = new ObservedState(host.id(), identity, presence, roles, maintenance::until);
        this.publisher = new DirectivePublisher(
                statements, desired, observed, indexes, directedComponents, ledger::view, loop::isClosed);
        this.config = config;
        LongSupplier failover = this::failoverMillis;
        this.detector = new FailureDetector(failover, observed::delayMillis);
        this.instances = new InstanceDirection(
                state, this.directedComponents, () -> healths, ledger, failover, observed::delayMillis);
        this.phase = new BootPhase(this::alone, observed::delay);
        var trials = new RolloutStateFile(state.resolve("rollouts"));
        this.rollouts = new Rollouts(trials.read(), trials, booted, heap::trouble, this::objection);
        this.scheduler = new Scheduler(rollouts);
        var policy = new PolicyReport(OwnerPolicy.read(state.getParent()));
        this.reports = new ReportPublisher(presence, resources, instances, rollouts, ledger, grants, policy);
    }

    @Activate
    void activate(BundleContext context) {
        loop.own(new LocalChanges(context, host, loop::wakeLater), checks.register(context));
        start();
    }

    void start() {
        loop.own(statements.listen(_ -> loop.wake()), presence.listen(loop::wakeSoon), ledger.listen(loop::wakeSoon));
        loader.start();
        loop.start();
    }

    /// Applies new settings without a restart, so singletons keep their fences.
    @Modified
    void modified(DirectorConfig changed) {
        config = changed;
        loop.wake();
    }

    private DirectorLoop.Result look(boolean rested) {
        loader.takeFailures(this::failed);
        Map<String, Member> members = observed.members();
        List<LiveMember> heard =
                reports.policy.addTo(observed.heard(), host.id().toString());
        phase.look(Duration.ofNanos(System.nanoTime() - startedNanos), heard, members.values());
        Set<String> peers = ObservedState.peers(members.values());
        long now = ObservedState.nowMillis();
        if (rested) {
            // Presence reports a member as soon as it is overdue, so all were heard until a moment ago.
            detector.heardAt(now - DirectorLoop.ACTIVE.toMillis());
            instances.heardAt(now - DirectorLoop.ACTIVE.toMillis());
        }
        living = detector.look(now, heard, peers);
        NetworkView view = observed.view(living, members, phase.isSettled());
        DesiredState.Directives signed = desired.directives();
        DesiredState.Directives all = signed.expanded().map(ledger.view()::effective);
        DesiredState.Directives components = all.ofComponents();
        directedComponents.follow(desired.policies());
        Duration uptime = Duration.ofMillis(System.currentTimeMillis() - booted);
        LocalRoles own = LocalRoles.of(roles, identity.member(host.id()), uptime, resources)
                .within(reports.policy);
        fenced.adopt(all.given().stream()
                .filter(one -> one.once() == Directive.Once.FENCED)
                .map(Directive::key));
        var part = instances.look(
                all, observed.view(instances.living(now, heard, peers), members, phase.isSettled()), fenced.held());
        rollouts.starting(loader.starting());
        var decided = scheduler.decide(components, own, view, phase.hasHeard(), fenced.held());
        outcome = SpareNodes.add(decided.with(part, components.given(), instances.busy(components.given())), all, view);
        fenced.follow(applier.fenced(outcome), DesiredState.unreadable(all));
        news.log(ignored());
        news.look(signed.given(), outcome.courses()).forEach(event -> event.tell(listeners));
        heap.alert(rollouts.isUnderWay());
        Optional<Instant> maintained = maintenance.until();
        checks.follow(Assignment.followed(outcome.wanted(), components.given()), rollouts::isOnTrial);
        applier.apply(outcome, part.terms(), maintained.isPresent(), phase.isSettled());
        Map<String, String> unfenced = fenced.problems();
        unfenced.keySet()
                .removeIf(component -> !Placement.holders(component, living).isEmpty());
        var running = OwnReport.of(loader.running(), directedComponents.problems(), unfenced);
        BooleanSupplier report =
                () -> reports.publish(running, own, outcome.elsewhere(), maintained, status, signed.given(), config);
        boolean settled = !report.getAsBoolean()
                && phase.isSettled()
                && !own.changesWithin(uptime, DirectorLoop.LOOKAHEAD)
                && !signed.expireBefore(Instant.now().plus(DirectorLoop.LOOKAHEAD))
                && !rollouts.isUnderWay()
                && !outcome.fenced().containsValue(true)
                && fenced.held().isEmpty()
                && detector.isSettled(now, heard)
                && instances.isIdle(now, heard)
                && OwnReport.isHealthy(running);
        return new DirectorLoop.Result(settled, !running.isEmpty(), report);
    }

    @Override
    public Duration sinceLastPass() {
        return loop.sinceLastPass();
    }

    private Optional<String> objection(String component) {
        return gates.stream()
                .flatMap(gate -> gate.objection(component).stream())
                .findFirst();
    }

    /// Only while versions change in waves; else what fails is tried again.
    private void failed(Assignment tried, String why) {
        desired.directives().given().stream()
                .filter(d -> d.key().equals(tried.component()) && d.sequence() == tried.number())
                .filter(d -> d.rollout().isPresent() && d.versions().equals(tried.versions()))
                .forEach(d -> rollouts.reject(d, why));
    }

    @Override
    public List<String> placement(Directive directive) {
        return List.copyOf(replicas(directive).keySet());
    }

    @Override
    public Map<String, Integer> replicas(Directive directive) {
        boolean isFenced = ledger.view().effective(directive).once() == Directive.Once.FENCED;
        List<String> holders = isFenced ? Placement.holders(directive.key(), living) : List.of();
        return holders.isEmpty()
                ? instances
                        .placed(directive)
                        .orElseGet(() -> explained(directive).replicas())
                : Explanation.onePerNode(holders);
    }

    @Override
    public boolean isDirectedHere(String component) {
        return reports.policy.loads(component)
                || directives().stream()
                        .filter(one -> one.component().equals(component) && one.count() != Directive.ON_DEMAND)
                        .anyMatch(one -> placement(one).contains(host.id().toString()));
    }

    @Override
    public Directive direct(Directive directive, boolean force) throws RefusedException {
        return publisher.direct(directive, force);
    }

    @Override
    public Directive replace(Optional<Directive> read, Directive directive, boolean force) throws RefusedException {
        return publisher.replace(read, directive, force);
    }

    @Override
    public Map<String, List<String>> objections(List<Directive> planned, Set<String> newRoles, boolean force) {
        return force ? Map.of() : publisher.objections(planned, newRoles);
    }

    @Override
    public Map<String, String> unlisted(Set<String> specs) {
        return publisher.unlisted(specs);
    }

    @Override
    public void withdraw(String component) throws RefusedException {
        publisher.withdraw(component);
    }

    @Override
    public void withdraw(Directive read) throws RefusedException {
        publisher.withdraw(read);
    }

    @Override
    public List<Directive> directives() {
        return desired.directives().given();
    }

    @Override
    public String course(Directive directive) {
        if (directive.once() == Directive.Once.FENCED && directive.spread().layout() != ReplicaLayout.ORDINALS) {
            return Placement.holders(directive.key(), living).isEmpty() ? fenced.problem(directive.key()) : "";
        }
        String course = outcome.courses().getOrDefault(directive.key(), "");
        return course.isEmpty() && !directive.instance().isEmpty() ? instances.course(directive) : course;
    }

    @Override
    public List<List<String>> waves(Directive directive) {
        return directive.instance().isEmpty() ? rollouts.waves(directive) : instances.waves(directive);
    }

    @Override
    public List<Ignored> ignored() {
        List<Ignored> all = desired.ignored();
        all.addAll(outcome.ignored());
        living.forEach(one -> one.ignored().ifPresent(all::add));
        return DesiredState.bounded(all);
    }

    @Override
    public List<NodeReport> nodes() {
        return observed.nodes();
    }

    @Override
    public List<Candidate> explain(Directive directive) {
        return explained(directive).of(observed.nodes());
    }

    private Explanation explained(Directive directive) {
        return instances.explain(directive, desired.directives().ofInstances(), living);
    }

    @Override
    public List<String> shortfall(Directive directive) {
        return instances.shortfall(directive);
    }

    @Override
    public Optional<List<Remaining>> undrained() {
        return maintenance.until().map(end -> instances.undrained());
    }

    @Override
    public Stage stage() {
        return phase.stage();
    }

    @Override
    public void maintain(Optional<Instant> until) throws RefusedException {
        try {
            maintenance.set(until);
            LOG.log(Level.INFO, "maintenance: {0}", until.map(Instant::toString).orElse("over"));
            loop.wake();
        } catch (IOException e) {
            throw new RefusedException("The maintenance state cannot be stored: " + e, e);
        }
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        loop.close();
        checks.close();
        fenced.close();
        rollouts.close();
        instances.close();
        loader.close();
        if (Files.notExists(genesis)) {
            // This node leaves its network: nothing is directed any more.
            ledger.forget();
            outcome = Scheduler.Outcome.NONE;
            applier.forget();
        }
    }

    private long failoverMillis() {
        DirectorConfig now = config;
        int seconds = now.failover_seconds() < 0 ? now.patience_seconds() : now.failover_seconds();
        return 1000L * Math.clamp(seconds, 0, DirectorConfig.MAX_PATIENCE);
    }

    private Duration alone() {
        return Duration.ofSeconds(Math.clamp(config.alone_seconds(), 0, DirectorConfig.MAX_ALONE));
    }
}
