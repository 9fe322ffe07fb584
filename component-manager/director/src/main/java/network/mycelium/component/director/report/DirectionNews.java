package network.mycelium.component.director.report;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.component.Directive;
import network.mycelium.component.Director.Ignored;
import network.mycelium.node.event.NodeEvent;

/// What changed of the directives and their rollouts since the last look, as events of the kinds `directive` and
/// `rollout`. One thread at a time.
public final class DirectionNews {
    private static final Logger LOG = System.getLogger(DirectionNews.class.getName());

    /// Null before the first look, which is none.
    private Map<String, Directive> directives;

    private Map<String, String> courses = Map.of();
    private List<Ignored> ignored = List.of();

    /// Logs what this node does not follow, once each.
    public void log(List<Ignored> now) {
        now.stream()
                .filter(one -> !ignored.contains(one))
                .forEach(one ->
                        LOG.log(Level.WARNING, "{0} {1} is not followed: {2}", one.kind(), one.key(), one.why()));
        ignored = now;
    }

    /// @param nowCourses how rollouts go, by component
    public List<NodeEvent> look(List<Directive> given, Map<String, String> nowCourses) {
        Map<String, Directive> before = directives;
        Map<String, Directive> now = new HashMap<>();
        given.forEach(directive -> now.put(directive.key(), directive));
        List<NodeEvent> news = new ArrayList<>();
        if (before != null) {
            for (String component : union(before.keySet(), now.keySet())) {
                Directive directive = now.get(component);
                if (directive == null) {
                    news.add(event("directive", component, "change", "withdrawn"));
                } else if (!directive.equals(before.get(component))) {
                    news.add(event("directive", component, "change", "given"));
                }
            }
            for (String component : union(courses.keySet(), nowCourses.keySet())) {
                String course = nowCourses.getOrDefault(component, "");
                if (!course.equals(courses.getOrDefault(component, ""))) {
                    news.add(event("roll-out", component, "course", course));
                }
            }
        }
        directives = now;
        courses = nowCourses;
        return news;
    }

    private static Set<String> union(Set<String> one, Set<String> other) {
        Set<String> all = new HashSet<>(one);
        all.addAll(other);
        return all;
    }

    private static NodeEvent event(String kind, String component, String name, String value) {
        return NodeEvent.now(kind, Map.of("component", component, name, value));
    }
}
