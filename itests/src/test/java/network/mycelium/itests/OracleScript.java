package network.mycelium.itests;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.testkit.kubernetes.Kubectl;
import network.mycelium.testkit.kubernetes.KubernetesClient;
import org.json.JSONObject;
import org.json.JSONTokener;

/// Runs the steps of `kubernetes/oracle.txt` against one server. The file describes its own format.
final class OracleScript {
    private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");

    private final Kubectl kubectl;
    private final KubernetesClient client;
    private final Map<String, String> variables = new HashMap<>();
    private String lastBody = "";

    /// @param input the standard input or the body
    record Step(int line, String command, String input) {}

    OracleScript(Kubectl kubectl, KubernetesClient client, String namespace) {
        this.kubectl = kubectl;
        this.client = client;
        variables.put("$NS", namespace);
        variables.put("$V1", "/api/v1/namespaces/" + namespace);
    }

    static List<Step> parse(String script) {
        List<Step> steps = new ArrayList<>();
        int number = 0;
        for (String line : script.lines().toList()) {
            number++;
            if (line.startsWith("  ")) {
                Step last = steps.removeLast();
                steps.add(new Step(last.line(), last.command(), last.input() + line.substring(2) + "\n"));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                steps.add(new Step(number, line, ""));
            }
        }
        return steps;
    }

    /// @return the answer, without what differs between any two servers
    String run(Step step) throws IOException, InterruptedException {
        boolean brief = step.command().startsWith("~ ");
        List<String> words = WORD.matcher(expand(step.command().substring(brief ? 2 : 0)))
                .results()
                .map(word -> word.group(1) == null ? word.group(2) : word.group(1))
                .toList();
        if (words.getFirst().equals("remember")) {
            JSONObject metadata = new JSONObject(lastBody).getJSONObject("metadata");
            Map.of("$RV", "resourceVersion", "$UID", "uid", "$CONTINUE", "continue")
                    .forEach((name, field) -> variables.put(name, metadata.optString(field)));
            return "";
        }
        if (words.getFirst().equals("kubectl")) {
            var answer = kubectl.runWithInput(
                    expand(step.input()), words.stream().skip(1).toArray(String[]::new));
            return "exit " + answer.exit() + (brief ? "" : "\n" + masked(answer.out() + "--- errors\n" + answer.err()));
        }
        String[] headers = words.stream()
                .skip(2)
                .flatMap(header -> Stream.of(header.split("=", 2)))
                .toArray(String[]::new);
        KubernetesClient.Reply reply = client.send(words.getFirst(), words.get(1), expand(step.input()), headers);
        lastBody = reply.body();
        if (brief) {
            return reply.code() + " "
                    + (reply.body().startsWith("{") ? reply.json().optString("reason") : "");
        }
        return reply.code() + " " + reply.warnings() + "\n" + masked(canonical(reply.body()));
    }

    private String expand(String text) {
        return Pattern.compile("\\$[A-Z0-9]+")
                .matcher(text)
                .replaceAll(name -> Matcher.quoteReplacement(variables.get(name.group())));
    }

    /// One JSON value or several, with sorted names.
    private static String canonical(String body) {
        if (!body.startsWith("{")) {
            return body;
        }
        var values = new JSONTokener(body);
        var text = new StringBuilder();
        while (values.nextClean() != 0) {
            values.back();
            text.append(sorted(new JSONObject(values).toMap())).append('\n');
        }
        return text.toString();
    }

    private static Object sorted(Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> result = new TreeMap<>();
            map.forEach((name, field) -> result.put(name, sorted(field)));
            return result;
        }
        return value instanceof List<?> list
                ? list.stream().map(OracleScript::sorted).toList()
                : value;
    }

    private static String masked(String text) {
        return text.replaceAll("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}", "UID")
                .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:]{8}Z", "TIME")
                .replaceAll("(resourceVersion|continue)(=|: \")[\\w-]+", "$1$2_")
                .replaceAll("(?m)  (\\d+m)?\\d+[sm]( +|$)", "  AGE ");
    }
}
