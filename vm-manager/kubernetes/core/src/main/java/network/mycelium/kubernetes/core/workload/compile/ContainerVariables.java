package network.mycelium.kubernetes.core.workload.compile;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;

/// Compiles `env` and `envFrom` into one projection, so that no value is in a document that every member can read.
/// Its values are templates, in which `$$` is a dollar sign.
record ContainerVariables(Compilation compilation, Compilation.Container container) {
    private static final String REASON = "CreateContainerConfigError";
    private static final Pattern DOLLAR = Pattern.compile("\\$(?:\\$|\\(([^)]*)\\))?");
    /// The kernel's limit for one variable. It also ends references that double a value again and again.
    private static final int LONGEST = 128 << 10;

    void compile() {
        Map<String, String> variables = new TreeMap<>();
        if (compilation.workload().spec().text("completionMode").equals("Indexed")) {
            variables.put("JOB_COMPLETION_INDEX", "$(MYCELIUM_JOB_INDEX)");
        }
        for (JsonObject source : container.spec().children("envFrom")) {
            boolean isSecret = source.has("secretRef");
            data(isSecret, source.child(isSecret ? "secretRef" : "configMapRef"))
                    .ifPresent(data ->
                            data.forEach((key, value) -> variables.put(source.text("prefix") + key, literal(value))));
        }
        List<JsonObject> env = container.spec().children("env");
        for (int i = 0; i < env.size(); i++) {
            JsonObject variable = env.get(i);
            String path = "%s.env[%d]".formatted(container.path(), i);
            Optional<String> value = variable.has("valueFrom")
                    ? referenced(variable.child("valueFrom"), path + ".valueFrom")
                    : Optional.of(expanded(variable.text("value"), variables, path));
            value.ifPresent(text -> variables.put(variable.text("name"), text));
        }
        // An optional source may appear later, which must not change the document.
        if (!variables.isEmpty() || !env.isEmpty() || container.spec().has("envFrom")) {
            compilation.project(
                    container, "variables of " + container.spec().text("name"), JsonObject.EMPTY, variables);
        }
    }

    private Optional<Map<String, byte[]>> data(boolean isSecret, JsonObject reference) {
        return compilation.data(
                isSecret ? Kind.SECRET : Kind.CONFIG_MAP, reference.text("name"), reference.isTrue("optional"), REASON);
    }

    private Optional<String> referenced(JsonObject source, String path) {
        boolean isSecret = source.has("secretKeyRef");
        if (!isSecret && !source.has("configMapKeyRef")) {
            var downward = new DownwardValues(compilation);
            return downward.perPod(source.text("fieldRef", "fieldPath"))
                    .or(() -> Optional.of(literal(downward.shared(source, container.spec(), path))));
        }
        JsonObject reference = source.child(isSecret ? "secretKeyRef" : "configMapKeyRef");
        Optional<Map<String, byte[]>> data = data(isSecret, reference);
        if (data.isPresent() && !data.get().containsKey(reference.text("key")) && !reference.isTrue("optional")) {
            compilation
                    .findings()
                    .block(
                            REASON,
                            "couldn't find key %s in %s %s/%s"
                                    .formatted(
                                            reference.text("key"),
                                            isSecret ? "Secret" : "ConfigMap",
                                            compilation.workload().key().namespace(),
                                            reference.text("name")));
        }
        return data.map(entries -> entries.get(reference.text("key"))).map(ContainerVariables::literal);
    }

    /// Replaces references to earlier variables. Any other reference stays as text.
    private String expanded(String value, Map<String, String> earlier, String path) {
        var result = new StringBuilder();
        Matcher dollar = DOLLAR.matcher(value);
        while (dollar.find()) {
            String name = dollar.group(1);
            dollar.appendReplacement(result, "");
            result.append(name == null ? "$$" : earlier.getOrDefault(name, literal(dollar.group())));
            if (result.length() > LONGEST) {
                compilation.findings().refuse(path + ".value", "a variable has at most %d bytes".formatted(LONGEST));
                return "";
            }
        }
        return dollar.appendTail(result).toString();
    }

    private static String literal(byte[] value) {
        return literal(new String(value, UTF_8));
    }

    private static String literal(String value) {
        return value.replace("$", "$$");
    }
}
