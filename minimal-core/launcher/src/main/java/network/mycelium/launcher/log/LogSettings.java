package network.mycelium.launcher.log;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.node.text.TextFile;

/// Where the log goes, and in which form: settings of `network.mycelium.node.log`. Their file is read here, for the log
/// begins before there are bundles. `node config` tells what each means, and what is wrong in the file.
///
/// @param format of the log's files: `text` or `json`
/// @param output what goes to the terminal: `errors`, or all as `text` or `json`
record LogSettings(String format, String output) {
    static final String FILE = "config/network.mycelium.node.log.conf";
    private static final String JSON = "json";
    private static final Pattern LINE =
            Pattern.compile("(?m)^[ \\t]*(format|output)[ \\t]*=[ \\t]*\"?(text|json|errors)\"?[ \\t\\r]*$");

    static LogSettings read(Path file) throws IOException {
        Map<String, String> values = new HashMap<>();
        if (Files.exists(file)) {
            byte[] content;
            // The node bundle reports a file that is too large or has invalid lines; the log starts regardless.
            try (InputStream in = Files.newInputStream(file)) {
                content = TextFile.toUtf8(in.readNBytes(TextFile.DEFAULT_LIMIT));
            }
            Matcher line = LINE.matcher(new String(content, StandardCharsets.ISO_8859_1));
            while (line.find()) {
                values.put(line.group(1), line.group(2));
            }
        }
        return new LogSettings(values.getOrDefault("format", "text"), values.getOrDefault("output", "errors"));
    }

    boolean isJsonFile() {
        return format.equals(JSON);
    }

    boolean isJsonOutput() {
        return output.equals(JSON);
    }

    /// Whether the standard output has the whole log.
    boolean isWholeOutput() {
        return !output.equals("errors");
    }
}
