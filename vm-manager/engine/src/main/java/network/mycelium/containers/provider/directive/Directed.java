package network.mycelium.containers.provider.directive;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;

/// Deployments that directives carry. What was read is kept as long as it is directed. For one thread.
public final class Directed {
    /// The component whose instances deployments are.
    public static final String COMPONENT = "containers";

    private static final Logger LOG = System.getLogger(Directed.class.getName());
    private static final String PID = "network.mycelium.containers.deployment~";
    private static final String KEY = "/document";

    private Map<String, Optional<Deployment>> read = new HashMap<>();

    /// The setting that has a deployment's document.
    public static String setting(String instance) {
        return PID + instance + KEY;
    }

    /// The settings of a deployment's directive. Published ports and the copies of replicated volumes need this
    /// component on every selected node.
    public static Map<String, String> settings(Document document) {
        String instance = document.deployment().instance();
        return document.deployment().publishes() || document.deployment().hasReplicatedVolume()
                ? Map.of(setting(instance), document.text(), PID + instance + "/loadOnSelectedNodes", "true")
                : Map.of(setting(instance), document.text());
    }

    /// What a directive deploys; empty if it is not about a deployment, or takes one away.
    public static Optional<String> document(Directive directive) {
        return directive.component().equals(COMPONENT) && !directive.instance().isEmpty()
                ? Optional.ofNullable(directive.settings().get(setting(directive.instance())))
                : Optional.empty();
    }

    /// The document of a deployment, and the one that its rollback restores.
    public static Stream<String> withRollback(Directive directive) {
        Stream<String> before = directive.rollout().stream()
                .flatMap(rollout -> Stream.ofNullable(rollout.before().get(setting(directive.instance()))));
        return Stream.concat(document(directive).stream(), before);
    }

    /// The document as one instance runs it: for `DEPLOYMENT.ORDINAL` of a stateful deployment, with that ordinal.
    public static Document ofInstance(String instance, Document document) {
        Deployment deployment = document.deployment();
        String whole = deployment.instance() + ".";
        return deployment.replication().stateful() && instance.startsWith(whole)
                ? document.with(Document.ORDINAL, Integer.parseInt(instance.substring(whole.length())))
                : document;
    }

    /// What the network wants to run under that name, wherever; empty if nothing.
    public static Optional<Deployment> named(Director director, String instance) {
        return director.directives().stream()
                .filter(each -> each.key().equals(COMPONENT + "/" + instance) && each.count() != 0)
                .flatMap(each -> document(each).stream())
                .map(text -> Document.parse(text).deployment())
                .findFirst();
    }

    /// What cannot be read is left out, and told once.
    public Map<Directive, Deployment> all(Collection<Directive> directives) {
        Map<String, Optional<Deployment>> now = new HashMap<>();
        Map<Directive, Deployment> all = new LinkedHashMap<>();
        for (Directive directive : directives) {
            document(directive).ifPresent(text -> {
                Optional<Deployment> deployment = read.containsKey(text) ? read.get(text) : parse(directive, text);
                now.put(text, deployment);
                deployment.ifPresent(each -> all.put(directive, each));
            });
        }
        read = now;
        return all;
    }

    private static Optional<Deployment> parse(Directive directive, String text) {
        try {
            return Optional.of(Document.parse(text).deployment());
        } catch (IllegalArgumentException e) {
            LOG.log(Level.WARNING, "{0} is not served: {1}", directive.key(), e.getMessage());
            return Optional.empty();
        }
    }
}
