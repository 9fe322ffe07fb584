package network.mycelium.containers.provider.compose.translate;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mycelium.containers.ContainerSecrets.Kind;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Driver;
import network.mycelium.containers.core.SecretVariables;
import network.mycelium.identity.SealedStatements;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.JsonText;
import network.mycelium.support.json.FieldException;
import network.mycelium.support.json.Fields;

/// Moves the variables of a document into secrets, because every member can read a document. Each container gets a
/// projection, as the containers of a Kubernetes workload do.
///
/// What is invalid in the fields is left to the document's reader.
public record VariableSealing(ValueNames values) {
    private static final String ENVIRONMENT = "environment";
    private static final String SECRETS = "secrets";
    private static final String SETUP = "setup";
    private static final String PROJECTIONS = "projections";
    private static final String SECRET = "secret";
    private static final String CONTAINER = "container";
    private static final String VARIABLE = "variable";

    /// @param fields of a whole document
    public Map<String, Object> sealed(Map<String, Object> fields) {
        if (fields.containsKey("machine")
                || !Driver.CONTAINER.equals(fields.getOrDefault("driver", Driver.CONTAINER))
                || !(fields.getOrDefault(SETUP, Map.of()) instanceof Map<?, ?> setup)
                || !(copy(setup).getOrDefault(PROJECTIONS, List.of()) instanceof List<?> before)) {
            return fields;
        }
        List<Object> projections = new ArrayList<>(before);
        Map<String, Object> sealed = sealed(fields, "", fields, projections);
        for (String field : List.of("initContainers", "sidecars")) {
            if (fields.get(field) instanceof List<?> companions) {
                List<Object> all = new ArrayList<>();
                for (Object each : companions) {
                    all.add(
                            each instanceof Map<?, ?> companion && companion.get("name") instanceof String name
                                    ? sealed(fields, name, copy(companion), projections)
                                    : each);
                }
                sealed.put(field, all);
            }
        }
        if (!projections.equals(before)) {
            Map<String, Object> changed = copy(setup);
            changed.put(PROJECTIONS, projections);
            sealed.put(SETUP, changed);
        }
        return sealed;
    }

    /// @param name of a companion; empty for the main container
    /// @param projections of the document, in which the container's own are replaced
    /// @return the container without its sealed variables
    private Map<String, Object> sealed(
            Map<String, Object> document, String name, Map<String, Object> container, List<Object> projections) {
        List<Object> own =
                projections.stream().filter(each -> isOwn(each, name)).toList();
        Map<String, Object> entries = entries(own);
        Map<String, Object> plain = copy(container.get(ENVIRONMENT));
        entries.keySet().removeAll(plain.keySet());
        boolean expands = Boolean.TRUE.equals(copy(document.get(SETUP)).get("expandVariables"));
        List<?> exempt = list(container.get(SecretVariables.EXEMPT));
        copy(plain).forEach((variable, value) -> {
            // With expansion, the document's variables are what its other projections refer to.
            if (value instanceof String
                    || value instanceof Long && SecretVariables.deservesSealing(variable, value.toString())) {
                String text = value.toString();
                if (isValid(variable, text)
                        && !exempt.contains(variable)
                        && (!expands || SecretVariables.deservesSealing(variable, text))) {
                    entries.put(variable, expands ? text.replace("$", "$$") : text);
                    plain.remove(variable);
                }
            }
        });
        // A named secret or configuration value outranks a variable, and a projection would outrank that.
        Stream.of(SECRETS, "config")
                .flatMap(field -> list(document.get(field)).stream())
                .map(given -> copy(given).get(VARIABLE))
                .filter(Objects::nonNull)
                .forEach(variable -> entries.remove(variable.toString()));
        projections.removeAll(own);
        projections.addAll(0, stored(document, name, entries));
        Map<String, Object> rest = new LinkedHashMap<>(container);
        if (container.get(ENVIRONMENT) instanceof Map) {
            rest.compute(ENVIRONMENT, (_, _) -> plain.isEmpty() ? null : plain);
        }
        return rest;
    }

    private static boolean isValid(String variable, String text) {
        return !variable.isEmpty() && !variable.contains("=") && (variable + text).indexOf('\0') < 0;
    }

    private boolean isOwn(Object projection, String container) {
        Map<String, Object> fields = copy(projection);
        return !fields.containsKey("target")
                && fields.getOrDefault(CONTAINER, "").equals(container)
                && fields.get(SECRET) instanceof String secret
                && values.isGenerated(secret);
    }

    private Map<String, Object> entries(List<?> projections) {
        Map<String, Object> entries = new TreeMap<>();
        for (Object projection : projections) {
            byte[] content =
                    values.content(Kind.SECRET, String.valueOf(copy(projection).get(SECRET)));
            entries.putAll(copy(JsonText.parse(new String(content, UTF_8))));
        }
        return entries;
    }

    /// As few projections as the size of a secret allows.
    private List<Object> stored(Map<String, Object> document, String container, Map<String, Object> entries) {
        List<Map<String, Object>> parts = new ArrayList<>();
        int room = 0;
        for (var entry : entries.entrySet()) {
            int bytes = Json.write(Map.of(entry.getKey(), entry.getValue())).getBytes(UTF_8).length;
            if (bytes > SealedStatements.MAX_CONTENT) {
                throw new FieldException(
                        ENVIRONMENT + "." + Fields.shown(entry.getKey()), "this exceeds 32 KiB: mount it as a file");
            }
            if (bytes > room) {
                parts.add(new TreeMap<>());
                room = SealedStatements.MAX_CONTENT;
            }
            parts.getLast().put(entry.getKey(), entry.getValue());
            room -= bytes;
        }
        String purpose = "%s.%s.%s"
                .formatted(
                        document.getOrDefault("namespace", Deployment.DEFAULT_NAMESPACE),
                        document.get("name"),
                        ENVIRONMENT);
        List<Object> projections = new ArrayList<>();
        for (Map<String, Object> part : parts) {
            String secret = values.name(Kind.SECRET, purpose, Json.write(part).getBytes(UTF_8));
            projections.add(new TreeMap<>(
                    container.isEmpty() ? Map.of(SECRET, secret) : Map.of(SECRET, secret, CONTAINER, container)));
        }
        return projections;
    }

    /// The same for a patch, whose variables add to the deployment's, and whose lists replace the deployment's.
    ///
    /// @param current the fields of the deployment; empty for a new one
    public Map<String, Object> sealedPatch(Map<String, Object> patch, Map<String, Object> current) {
        if (current.isEmpty()) {
            return sealed(patch);
        }
        if (Stream.of(ENVIRONMENT, SECRETS, "config").noneMatch(patch::containsKey)) {
            return patch;
        }
        Map<String, Object> whole = new LinkedHashMap<>(current);
        whole.putAll(patch);
        Map<String, Object> variables = copy(current.get(ENVIRONMENT));
        variables.putAll(copy(patch.get(ENVIRONMENT)));
        whole.put(ENVIRONMENT, variables);
        List<Object> secrets = secrets(patch, current);
        whole.put(SECRETS, secrets);
        Map<String, Object> sealed = sealed(whole);
        Map<String, Object> changes = new LinkedHashMap<>(patch);
        changes.remove(ENVIRONMENT);
        if (!secrets.equals(list(current.get(SECRETS)))) {
            changes.put(SECRETS, secrets);
        }
        Stream.of(SETUP, "initContainers", "sidecars")
                .filter(sealed::containsKey)
                .forEach(field -> changes.put(field, sealed.get(field)));
        Map<String, Object> plain = copy(sealed.get(ENVIRONMENT));
        // Null removes the readable value that a sealed variable had.
        copy(current.get(ENVIRONMENT)).keySet().forEach(variable -> plain.putIfAbsent(variable, null));
        if (!plain.isEmpty()) {
            changes.put(ENVIRONMENT, plain);
        }
        return changes;
    }

    /// Earlier releases stored each variable that looked secret as a secret of its own. It stays until it is set again.
    private List<Object> secrets(Map<String, Object> patch, Map<String, Object> current) {
        Map<String, Object> given = copy(patch.get(ENVIRONMENT));
        List<Object> secrets = new ArrayList<>(list(patch.get(SECRETS)));
        for (Object secret : list(current.get(SECRETS))) {
            Map<String, Object> parts = copy(secret);
            boolean isVariable = parts.get(VARIABLE) != null;
            boolean isKept = !patch.containsKey(SECRETS)
                    || (isVariable && values.isGenerated(String.valueOf(parts.get("name"))));
            if (isKept && !(isVariable && given.containsKey(String.valueOf(parts.get(VARIABLE))))) {
                secrets.add(secret);
            }
        }
        return secrets;
    }

    /// For display: a sealed document with those variables of its main container that do not look secret.
    public Map<String, Object> shown(Map<String, Object> fields) {
        Map<String, Object> variables = entries(list(copy(fields.get(SETUP)).get(PROJECTIONS)).stream()
                .filter(each -> isOwn(each, ""))
                .toList());
        variables
                .entrySet()
                .removeIf(each -> SecretVariables.deservesSealing(
                        each.getKey(), each.getValue().toString()));
        variables.putAll(copy(fields.get(ENVIRONMENT)));
        Map<String, Object> shown = new LinkedHashMap<>(fields);
        shown.compute(ENVIRONMENT, (_, _) -> variables.isEmpty() ? null : variables);
        return shown;
    }

    private static Map<String, Object> copy(Object object) {
        Map<String, Object> copy = new LinkedHashMap<>();
        if (object instanceof Map<?, ?> fields) {
            fields.forEach((name, value) -> copy.put(String.valueOf(name), value));
        }
        return copy;
    }

    private static List<?> list(Object value) {
        return value instanceof List<?> items ? items : List.of();
    }
}
