package network.mycelium.kubernetes.core.object;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Selects objects by the fields that Kubernetes allows for their kind.
public record FieldSelector(List<Term> terms) {
    private static final Pattern TERM = Pattern.compile("([^=!]*)(==|!=|=)(.*)", Pattern.DOTALL);

    /// @param path of the field in the object
    public record Term(List<String> path, boolean equal, String value) {}

    /// From the query parameter `fieldSelector`.
    ///
    /// @throws StatusException BadRequest
    public static FieldSelector parse(Kind kind, String text) {
        List<Term> terms = new ArrayList<>();
        for (String part : text.split("(?<!\\\\),")) {
            Matcher term = TERM.matcher(part);
            if (term.matches()) {
                terms.add(new Term(
                        path(kind, term.group(1)),
                        !term.group(2).equals("!="),
                        term.group(3).replaceAll("\\\\(.)", "$1")));
            } else if (!part.isEmpty()) {
                throw StatusException.badRequest("invalid selector: '%s'; can't understand '%s'".formatted(text, part));
            }
        }
        return new FieldSelector(List.copyOf(terms));
    }

    private static List<String> path(Kind kind, String label) {
        String fields = switch (kind) {
            case POD ->
                "spec.nodeName spec.restartPolicy spec.schedulerName spec.serviceAccountName spec.hostNetwork"
                        + " status.phase status.podIP status.nominatedNodeName";
            case EVENT ->
                "involvedObject.kind involvedObject.namespace involvedObject.name involvedObject.uid"
                        + " involvedObject.apiVersion involvedObject.resourceVersion involvedObject.fieldPath"
                        + " reason reportingComponent source type";
            case SECRET -> "type";
            case NAMESPACE -> "status.phase";
            case NODE -> "spec.unschedulable";
            case SERVICE -> "spec.clusterIP spec.type";
            case JOB -> "status.successful";
            case REPLICA_SET -> "status.replicas";
            default -> "";
        };
        if (!List.of(("metadata.name metadata.namespace " + fields).split(" ")).contains(label)) {
            throw StatusException.badRequest(
                    fields.isEmpty()
                            ? "\"%s\" is not a known field selector: only \"metadata.name\", \"metadata.namespace\""
                                    .formatted(label)
                            : "field label not supported: " + label);
        }
        return switch (label) {
            case "source" -> List.of("source", "component");
            case "status.successful" -> List.of("status", "succeeded");
            default -> List.of(label.split("\\."));
        };
    }

    public boolean matches(JsonObject object) {
        for (Term term : terms) {
            Object value = object.at(term.path().toArray(String[]::new));
            String text = value == null ? omitted(term.path().getLast()) : value.toString();
            if (text.equals(term.value()) != term.equal()) {
                return false;
            }
        }
        return true;
    }

    /// The value that Kubernetes leaves out of an object.
    private static String omitted(String field) {
        return switch (field) {
            case "hostNetwork", "unschedulable" -> "false";
            case "succeeded", "replicas" -> "0";
            default -> "";
        };
    }
}
