package network.mycelium.ipfs.gateway.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.OptionalLong;
import network.mycelium.ipfs.core.ipld.DagPb.Link;
import network.mycelium.ipfs.core.ipld.NameBytes;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;

/// A directory for people: one page without scripts and without anything from elsewhere.
final class DirectoryPage {
    /// Changes with what the page looks like, so that nobody is shown an old one.
    static final String VERSION = "2";

    /// Nothing but its own style may be loaded, whatever names the entries have.
    static final String POLICY = "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'";

    private static final String STYLE = """
            :root{color-scheme:light dark;--line:#8883;--soft:#777}
            body{font:16px/1.5 system-ui,sans-serif;max-width:60rem;margin:2rem auto;padding:0 1rem}
            h1{font-size:1.25rem;font-weight:600;overflow-wrap:anywhere;margin:0}
            p{color:var(--soft);margin:.25rem 0 1.25rem;overflow-wrap:anywhere}
            table{border-collapse:collapse;width:100%}
            td{padding:.4rem .25rem;border-top:1px solid var(--line);overflow-wrap:anywhere}
            td+td{text-align:right;white-space:nowrap;color:var(--soft);font-variant-numeric:tabular-nums}
            a{text-decoration:none}a:hover{text-decoration:underline}
            code{font-size:.85em}
            """;

    private DirectoryPage() {}

    /// @param path names of the directory from its root on
    /// @param isCut whether there are more entries
    static byte[] of(String root, List<String> path, Cid directory, List<Link> entries, boolean isCut) {
        StringBuilder page = begin(path.isEmpty() ? root : path.getLast()).append("Index of ");
        heading(page, root, path);
        page.append("</h1>\n<p><code>").append(directory).append("</code></p>\n<table>\n");
        if (!path.isEmpty()) {
            page.append("<tr><td><a href=\"../\">..</a></td><td></td></tr>\n");
        }
        entries.forEach(entry -> row(page, entry));
        page.append("</table>\n");
        if (entries.isEmpty()) {
            page.append("<p>This directory is empty.</p>\n");
        }
        if (isCut) {
            page.append("<p>These are the first %d entries. There are more.</p>\n".formatted(entries.size()));
        }
        return page.append("</body></html>\n").toString().getBytes(UTF_8);
    }

    /// A page that offers a block of structured data for download.
    static byte[] ofBlock(Cid cid, Format format, int size) {
        String body = """
                %s</h1>
                <p>A block of %s, %d bytes.</p>
                <ul><li><a href="?format=%2$s">The block</a></li>
                <li><a href="?format=car">A CAR with all that it links to</a></li></ul>
                </body></html>
                """.formatted(cid, format.label(), size);
        return begin(cid.toString()).append(body).toString().getBytes(UTF_8);
    }

    /// Up to the text of the heading.
    private static StringBuilder begin(String title) {
        return new StringBuilder(4_096)
                .append("<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">")
                .append("<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\"><title>")
                .append(escape(title))
                .append("</title><style>")
                .append(STYLE)
                .append("</style></head><body>\n<h1>");
    }

    private static void heading(StringBuilder page, String root, List<String> path) {
        int up = path.size();
        page.append("<a href=\"%s\">%s</a>".formatted(up == 0 ? "./" : "../".repeat(up), escape(root)));
        for (String name : path) {
            up--;
            page.append(" / <a href=\"%s\">%s</a>".formatted(up == 0 ? "./" : "../".repeat(up), escape(name)));
        }
    }

    private static void row(StringBuilder page, Link entry) {
        String name = entry.name().orElse("");
        // With the dot a name such as "a:b" is no URL of its own.
        page.append("<tr><td><a href=\"./%s\">%s</a></td><td>%s</td></tr>\n"
                .formatted(NameBytes.toUrl(name), escape(name), size(entry)));
    }

    /// What the directory says: of a file in one block its content, else all blocks.
    private static String size(Link entry) {
        OptionalLong size = entry.size();
        if (size.isEmpty() || size.getAsLong() < 0) {
            return "";
        }
        long bytes = size.getAsLong();
        boolean isExact = entry.cid().codec() == Multicodec.RAW.code();
        if (bytes < 1_000) {
            return (isExact ? "" : "≈ ") + bytes + " B";
        }
        String units = "kMGTPE";
        int unit = 0;
        double value = bytes / 1_000.0;
        while (value >= 1_000 && unit < units.length() - 1) {
            value /= 1_000;
            unit++;
        }
        return "%s%.1f %sB".formatted(isExact ? "" : "≈ ", value, units.charAt(unit));
    }

    static String escape(String text) {
        var out = new StringBuilder(text.length() + 16);
        NameBytes.display(text).codePoints().forEach(c -> {
            switch (c) {
                case '&' -> out.append("&amp;");
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '"' -> out.append("&quot;");
                case '\'' -> out.append("&#39;");
                default -> out.appendCodePoint(Character.isISOControl(c) ? '\ufffd' : c);
            }
        });
        return out.toString();
    }
}
