package network.mycelium.containers.provider.compose.translate;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import network.mycelium.containers.ContainerSecrets.Kind;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.SecretVariables;

/// Turns each variable of a document that looks secret into a secret of its own, which no command shows again.
public final class VariableSealing {
    private static final String ENVIRONMENT = "environment";
    private static final String SECRETS = "secrets";

    private VariableSealing() {}

    /// @param fields of a whole or partial document; what is invalid in them is left to the document's reader
    public static Map<String, Object> sealed(Map<String, Object> fields, ValueNames values) {
        if (!(fields.get(ENVIRONMENT) instanceof Map<?, ?> variables)
                || !(fields.getOrDefault(SECRETS, List.of()) instanceof List<?> named)) {
            return fields;
        }
        List<?> exempt = fields.get(SecretVariables.EXEMPT) instanceof List<?> names ? names : List.of();
        String owner = fields.getOrDefault("namespace", Deployment.DEFAULT_NAMESPACE) + "." + fields.get("name");
        Map<Object, Object> environment = new LinkedHashMap<>(variables);
        List<Object> secrets = new ArrayList<>(named);
        variables.forEach((variable, value) -> {
            String name = variable.toString();
            if ((value instanceof String || value instanceof Long)
                    && !exempt.contains(name)
                    && SecretVariables.deservesSealing(name, value.toString())) {
                byte[] content = value.toString().getBytes(StandardCharsets.UTF_8);
                String stored = values.name(Kind.SECRET, owner + "." + name, content);
                secrets.add(new TreeMap<>(Map.of("name", stored, "variable", name)));
                environment.remove(variable);
            }
        });
        if (environment.size() == variables.size()) {
            return fields;
        }
        Map<String, Object> sealed = new LinkedHashMap<>(fields);
        sealed.put(ENVIRONMENT, environment);
        sealed.put(SECRETS, secrets);
        return sealed;
    }

    /// The same for a patch, whose list of secrets would replace the deployment's and whose variables add to it.
    ///
    /// @param current the fields of the deployment; empty for a new one
    /// @param isSealed tells the secrets that were created from variables, by name
    public static Map<String, Object> sealedPatch(
            Map<String, Object> patch, Map<String, Object> current, Predicate<String> isSealed, ValueNames values) {
        if (current.isEmpty() || !(patch.containsKey(ENVIRONMENT) || patch.containsKey(SECRETS))) {
            return sealed(patch, values);
        }
        Map<?, ?> given = patch.get(ENVIRONMENT) instanceof Map<?, ?> variables ? variables : Map.of();
        List<Object> secrets = new ArrayList<>(patch.get(SECRETS) instanceof List<?> named ? named : List.of());
        for (Object secret : current.get(SECRETS) instanceof List<?> old ? old : List.of()) {
            Map<?, ?> parts = secret instanceof Map<?, ?> map ? map : Map.of();
            boolean isVariable = parts.get("variable") != null;
            boolean isKept =
                    !patch.containsKey(SECRETS) || (isVariable && isSealed.test(String.valueOf(parts.get("name"))));
            if (isKept && !(isVariable && given.containsKey(parts.get("variable")))) {
                secrets.add(secret);
            }
        }
        Map<String, Object> whole = new LinkedHashMap<>(patch);
        whole.put(SECRETS, secrets);
        if (current.containsKey(SecretVariables.EXEMPT)) {
            whole.put(SecretVariables.EXEMPT, current.get(SecretVariables.EXEMPT));
        }
        Map<String, Object> sealed = sealed(whole, values);
        if (sealed.get(ENVIRONMENT) instanceof Map<?, ?> plain && current.get(ENVIRONMENT) instanceof Map<?, ?> old) {
            // Null removes the readable value that a sealed variable had.
            Map<Object, Object> environment = new LinkedHashMap<>(plain);
            given.keySet().stream().filter(old::containsKey).forEach(name -> environment.putIfAbsent(name, null));
            sealed.put(ENVIRONMENT, environment);
        }
        return sealed;
    }
}
