package network.mycelium.checks.style;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// A text file of the checkout.
///
/// @param path within the checkout, with slashes
/// @param code its lines, those of Java without literals: what a test has others compile or print is no code of ours
record SourceFile(String path, List<String> lines, List<String> code) {
    private static final Pattern LITERAL = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*\"");

    SourceFile(String path, List<String> lines) {
        this(path, lines, path.endsWith(".java") ? withoutLiterals(lines) : lines);
    }

    private static List<String> withoutLiterals(List<String> lines) {
        List<String> code = new ArrayList<>();
        boolean block = false;
        for (String line : lines) {
            boolean ends = line.contains("\"\"\"");
            code.add(block ? "" : LITERAL.matcher(line).replaceAll("\"\""));
            block = ends != block;
        }
        return code;
    }

    boolean is(String ending) {
        return path.endsWith("." + ending);
    }

    boolean isTest() {
        return path.contains("src/test/");
    }

    /// Its name without the ending.
    String stem() {
        return name().replaceAll("(?<=.)\\.\\w+$", "");
    }

    /// The file name without its directories.
    String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
