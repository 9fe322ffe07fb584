package network.mycelium.containers.provider.deploy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Deployment.Program;
import network.mycelium.containers.core.Driver;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.core.document.SecretVariables;

/// Converts between the two forms of a deployment's fields. In the open form, each container has its variables under
/// `environment`. In the sealed form, it has a projection of a generated secret instead.
public final class VariableProjections {
    private static final String ENVIRONMENT = "environment";
    private static final String SETUP = "setup";
    private static final String PROJECTIONS = "projections";
    private static final String SECRET = "secret";
    private static final String CONTAINER = "container";
    private static final String MAIN = "";

    private VariableProjections() {}

    public static boolean isGenerated(String secret) {
        return SecretVariables.SEALED.matcher(secret).matches();
    }

    /// How the names of a deployment's generated secrets begin: with the namespace, as those of a tenant must.
    static String stem(Deployment deployment) {
        return "%.44s.variables-".formatted(deployment.namespace() + "." + deployment.name());
    }

    /// The generated secrets by the names of their containers. The main container's name is empty.
    public static Map<String, String> secrets(Deployment deployment) {
        Map<String, String> secrets = new TreeMap<>();
        deployment.setup().projections().stream()
                .filter(each -> each.target().isEmpty() && isGenerated(each.secret()))
                .forEach(each -> secrets.put(each.container(), each.secret()));
        return secrets;
    }

    /// A variable under `environment` outranks a sealed one.
    ///
    /// @param read gives the variables in a secret
    static Document opened(Document document, Function<String, Map<String, String>> read) {
        Map<String, String> secrets = secrets(document.deployment());
        if (secrets.isEmpty()) {
            return document;
        }
        Map<String, Object> fields = withVariables(document, (name, container) -> {
            Map<String, Object> variables = new TreeMap<>();
            Optional.ofNullable(secrets.get(name)).map(read).ifPresent(variables::putAll);
            variables.putAll(copy(container.get(ENVIRONMENT)));
            return variables;
        });
        List<Object> projections = projections(fields);
        projections.removeIf(each -> !copy(each).containsKey("target")
                && secrets.containsValue(String.valueOf(copy(each).get(SECRET))));
        return Document.of(withProjections(fields, projections));
    }

    /// @param store gives the name of a secret for a container's name and variables
    static Document sealed(Document open, BiFunction<String, Map<String, String>, String> store) {
        Deployment deployment = open.deployment();
        // Other drivers get no projections, and expansion refers to the document's own variables.
        if (!Driver.CONTAINER.equals(open.fields().getOrDefault("driver", Driver.CONTAINER))
                || deployment.machine().isPresent()
                || deployment.setup().expandVariables()) {
            return open;
        }
        Map<String, Program> programs = new HashMap<>(Map.of(MAIN, deployment.program()));
        deployment.pod().companions().forEach(each -> programs.put(each.name(), each.program()));
        List<Object> projections = new ArrayList<>();
        Map<String, Object> fields = withVariables(open, (name, container) -> {
            Map<String, Object> readable = copy(container.get(ENVIRONMENT));
            readable.keySet().retainAll(list(container.get(SecretVariables.EXEMPT)));
            Map<String, String> hidden = new TreeMap<>(programs.get(name).environment());
            hidden.keySet().removeAll(readable.keySet());
            // A secret or configuration value replaces a variable of its name; a projection would outrank it.
            Stream.concat(deployment.secrets().stream(), deployment.config().stream())
                    .forEach(given -> hidden.remove(given.variable()));
            if (!hidden.isEmpty()) {
                Map<String, Object> projection = new TreeMap<>(Map.of(SECRET, store.apply(name, hidden)));
                putOrRemove(projection, CONTAINER, name, name.isEmpty());
                projections.add(projection);
            }
            return readable;
        });
        // The author's projections come later, and so still outrank the variables.
        projections.addAll(projections(fields));
        Document sealed = Document.of(withProjections(fields, projections));
        return sealed.deployment().equals(deployment) ? open : sealed;
    }

    /// @param variables gives the new variables for a container's name and fields
    private static Map<String, Object> withVariables(
            Document document, BiFunction<String, Map<String, Object>, Map<String, Object>> variables) {
        BiFunction<String, Object, Map<String, Object>> changed = (name, before) -> {
            Map<String, Object> container = copy(before);
            Map<String, Object> environment = variables.apply(name, container);
            putOrRemove(container, ENVIRONMENT, environment, environment.isEmpty());
            return container;
        };
        Map<String, Object> fields = changed.apply(MAIN, document.fields());
        for (String field : List.of("initContainers", "sidecars")) {
            fields.computeIfPresent(
                    field,
                    (_, companions) -> list(companions).stream()
                            .map(each -> changed.apply(String.valueOf(copy(each).get("name")), each))
                            .toList());
        }
        return fields;
    }

    private static List<Object> projections(Map<String, Object> fields) {
        return list(copy(fields.get(SETUP)).get(PROJECTIONS));
    }

    private static Map<String, Object> withProjections(Map<String, Object> fields, List<Object> projections) {
        Map<String, Object> setup = copy(fields.get(SETUP));
        putOrRemove(setup, PROJECTIONS, projections, projections.isEmpty());
        putOrRemove(fields, SETUP, setup, setup.isEmpty());
        return fields;
    }

    private static void putOrRemove(Map<String, Object> fields, String name, Object value, boolean isEmpty) {
        fields.compute(name, (_, _) -> isEmpty ? null : value);
    }

    private static Map<String, Object> copy(Object object) {
        Map<String, Object> copy = new LinkedHashMap<>();
        if (object instanceof Map<?, ?> fields) {
            fields.forEach((name, value) -> copy.put(String.valueOf(name), value));
        }
        return copy;
    }

    private static List<Object> list(Object value) {
        return value instanceof List<?> items ? new ArrayList<>(items) : new ArrayList<>();
    }
}
