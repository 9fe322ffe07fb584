package network.mycelium.checks.style;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// A kind of text that people read. Code spans, link targets, URLs and names in Java are not prose.
enum Prose {
    MARKDOWN("md", "(?ms)^[ ]*(`{3,})[^`\\n]*$.*?^[ ]*\\1`*[ ]*$|[^\\n]+"),
    JAVA_COMMENTS("java", Prose.JAVA_TOKEN),
    JAVA_STRINGS("java", Prose.JAVA_TOKEN);

    /// Comments and literals share one pattern, because each can contain the start of the other.
    private static final String JAVA_TOKEN =
            "(?s)//[^\\n]*|/\\*.*?\\*/|\"\"\".*?\"\"\"" + "|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\\n]++|\\\\.)*+'";

    /// A string of one lowercase word is a name, such as a JSON field, and names do not change.
    private static final Pattern NAME = Pattern.compile("\"[a-z]+\"");

    private static final Pattern CODE = Pattern.compile("(`+).*?\\1|]\\([^)\\s]*\\)|\\b[a-z]+://\\S+|@param \\w+");

    private final String extension;
    private final Pattern token;

    Prose(String extension, String token) {
        this.extension = extension;
        this.token = Pattern.compile(token);
    }

    /// @param number counted from 1
    record Line(int number, String text) {}

    /// @return the prose of this kind in a file; a line appears once for each comment or string in it
    List<Line> of(SourceFile file) {
        if (!file.is(extension)) {
            return List.of();
        }
        String content = String.join("\n", file.lines());
        List<Line> lines = new ArrayList<>();
        int number = 1;
        int counted = 0;
        for (MatchResult found : token.matcher(content).results().toList()) {
            for (; counted < found.start(); counted++) {
                number += content.charAt(counted) == '\n' ? 1 : 0;
            }
            if (includes(found.group())) {
                List<String> parts = found.group().lines().toList();
                for (int i = 0; i < parts.size(); i++) {
                    lines.add(new Line(number + i, CODE.matcher(parts.get(i)).replaceAll("`")));
                }
            }
        }
        return lines;
    }

    private boolean includes(String found) {
        return switch (this) {
            case MARKDOWN -> !found.stripLeading().startsWith("```");
            case JAVA_COMMENTS -> found.startsWith("/");
            case JAVA_STRINGS -> found.startsWith("\"") && !NAME.matcher(found).matches();
        };
    }
}
