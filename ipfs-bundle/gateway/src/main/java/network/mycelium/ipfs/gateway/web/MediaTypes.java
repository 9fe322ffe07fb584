package network.mycelium.ipfs.gateway.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What a file is: by its name, else by how it begins.
final class MediaTypes {
    /// Bytes that are looked at.
    static final int HEAD = 3_072;

    static final String UNKNOWN = "application/octet-stream";
    private static final String TEXT = "text/plain; charset=utf-8";

    /// What may precede the root element of XML or HTML: a declaration, comments and a DOCTYPE.
    private static final Pattern PROLOG =
            Pattern.compile("(?s)\\s*+(?:<\\?.*?\\?>|<!--.*?-->|<!doctype[^>\\[]*+(?:\\[.*?])?\\s*+>)");
    /// One token of JSON; a string or a word may be cut at the end.
    private static final Pattern JSON_TOKEN =
            Pattern.compile("\\s*+(?:[\\[\\]{}:,]|\"(?:[^\"\\\\\\n]++|\\\\.)*+(?:\"|\\\\?\\z)"
                    + "|-?[0-9][0-9.eE+-]*+|true|false|null|[a-z-]{1,4}\\z|\\z)");

    /// The full table, which Kubo reads too.
    private static final Path HOST_TABLE = Path.of("/etc/mime.types");

    private static final Map<String, String> BY_NAME = new HashMap<>();

    static {
        names("text/html; charset=utf-8", "html htm");
        names("text/css; charset=utf-8", "css");
        names("text/javascript; charset=utf-8", "js mjs");
        names("text/markdown; charset=utf-8", "md markdown");
        names("text/csv; charset=utf-8", "csv");
        names(TEXT, "txt text log conf ini toml yaml yml sh c h cc cpp java go rs py rb ts tsx jsx sql");
        names("application/json", "json map webmanifest");
        names("application/xml", "xml xsd");
        names("application/xhtml+xml", "xhtml xht");
        names("application/atom+xml", "atom");
        names("application/rss+xml", "rss");
        names("application/pdf", "pdf");
        names("application/epub+zip", "epub");
        names("application/wasm", "wasm");
        names("application/zip", "zip");
        names("application/gzip", "gz tgz");
        names("application/x-tar", "tar");
        names("application/x-bzip2", "bz2");
        names("application/x-xz", "xz");
        names("application/zstd", "zst");
        names("application/java-archive", "jar");
        names("application/vnd.ipld.car", "car");
        names("image/png", "png");
        names("image/jpeg", "jpg jpeg");
        names("image/gif", "gif");
        names("image/webp", "webp");
        names("image/avif", "avif");
        names("image/svg+xml", "svg");
        names("image/x-icon", "ico");
        names("image/bmp", "bmp");
        names("image/tiff", "tif tiff");
        names("audio/mpeg", "mp3");
        names("audio/ogg", "ogg oga opus");
        names("audio/flac", "flac");
        names("audio/wav", "wav");
        names("audio/mp4", "m4a");
        names("video/mp4", "mp4 m4v");
        names("video/webm", "webm");
        names("video/ogg", "ogv");
        names("video/x-matroska", "mkv");
        names("video/quicktime", "mov");
        names("application/vnd.apple.mpegurl", "m3u8");
        names("font/woff", "woff");
        names("font/woff2", "woff2");
        names("font/ttf", "ttf");
        names("font/otf", "otf");
        names("text/vtt; charset=utf-8", "vtt");
        names("text/calendar; charset=utf-8", "ics");
        names("text/vcard; charset=utf-8", "vcf");
        names("text/tab-separated-values; charset=utf-8", "tsv");
        names("application/dash+xml", "mpd");
        names("application/geo+json", "geojson");
        names("application/ld+json", "jsonld");
        names("application/xslt+xml", "xsl xslt");
        names("application/x-7z-compressed", "7z");
        names("audio/aac", "aac");
        names("image/apng", "apng");
        names("image/heic", "heic");
        names("image/jxl", "jxl");
        names("model/gltf+json", "gltf");
        names("model/gltf-binary", "glb");
        names("video/mpeg", "mpeg mpg");
        names("video/x-msvideo", "avi");
        try {
            parse(Files.readAllLines(HOST_TABLE, StandardCharsets.ISO_8859_1)).forEach(BY_NAME::putIfAbsent);
        } catch (IOException e) {
            System.getLogger(MediaTypes.class.getName())
                    .log(System.Logger.Level.DEBUG, "Only the built-in media types are known: {0}", e.toString());
        }
    }

    private record Magic(String type, int offset, byte[] bytes) {
        private boolean fits(byte[] head) {
            return head.length >= offset + bytes.length
                    && Arrays.equals(head, offset, offset + bytes.length, bytes, 0, bytes.length);
        }
    }

    private static final Magic[] BY_CONTENT = {
        magic("image/png", 0, "\u0089PNG\r\n"),
        magic("image/jpeg", 0, "\u00ff\u00d8\u00ff"),
        magic("image/gif", 0, "GIF8"),
        magic("image/webp", 8, "WEBP"),
        magic("application/pdf", 0, "%PDF-"),
        magic("application/zip", 0, "PK\u0003\u0004"),
        magic("application/gzip", 0, "\u001f\u008b"),
        magic("application/wasm", 0, "\u0000asm"),
        magic("video/mp4", 4, "ftyp"),
        magic("video/webm", 0, "\u001aE\u00df\u00a3"),
        magic("audio/ogg", 0, "OggS"),
        magic("audio/mpeg", 0, "ID3"),
    };

    private MediaTypes() {}

    private static void names(String type, String endings) {
        for (String ending : endings.split(" ")) {
            BY_NAME.put(ending, type);
        }
    }

    /// The types by ending, from lines `TYPE ENDING...`. Content is a better guide than the type [#UNKNOWN].
    static Map<String, String> parse(List<String> lines) {
        Map<String, String> types = new HashMap<>();
        for (String line : lines) {
            String[] words = line.replaceFirst("#.*", "").strip().split("\\s+");
            if (words[0].matches("[\\w.+-]+/[\\w.+-]+") && !words[0].equals(UNKNOWN)) {
                String type = words[0] + (words[0].startsWith("text/") ? "; charset=utf-8" : "");
                Stream.of(words).skip(1).forEach(ending -> types.putIfAbsent(ending.toLowerCase(Locale.ROOT), type));
            }
        }
        return types;
    }

    private static Magic magic(String type, int offset, String text) {
        return new Magic(type, offset, text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /// Whether its name says what it is.
    static boolean isKnown(String name) {
        return name.contains(".") && BY_NAME.containsKey(ending(name));
    }

    private static String ending(String name) {
        return name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    }

    /// @param head the first [#HEAD] bytes, or all
    static String of(String name, byte[] head) {
        if (isKnown(name)) {
            return BY_NAME.get(ending(name));
        }
        for (Magic magic : BY_CONTENT) {
            if (magic.fits(head)) {
                return magic.type();
            }
        }
        if (!isText(head)) {
            return UNKNOWN;
        }
        String text = new String(head, UTF_8)
                .replaceFirst("^\ufeff", "")
                .stripLeading()
                .toLowerCase(Locale.ROOT);
        Matcher prolog = PROLOG.matcher(text);
        int at = 0;
        while (prolog.region(at, text.length()).lookingAt()) {
            at = prolog.end();
        }
        String root = text.substring(at).stripLeading();
        if (root.startsWith("<svg")) {
            return BY_NAME.get("svg");
        }
        if (text.startsWith("<?xml")) {
            return BY_NAME.get(root.startsWith("<html") ? "xhtml" : "xml");
        }
        if (text.startsWith("<!doctype html")
                || Stream.of("<html", "<head>", "<body").anyMatch(root::startsWith)) {
            return BY_NAME.get("html");
        }
        return (text.startsWith("{") || text.startsWith("[")) && isJson(head) ? BY_NAME.get("json") : TEXT;
    }

    /// Whether the first bytes of a file are tokens of JSON.
    static boolean isJson(byte[] head) {
        String text = new String(head, UTF_8);
        Matcher token = JSON_TOKEN.matcher(text);
        int at = 0;
        while (at < text.length() && token.region(at, text.length()).lookingAt()) {
            // Only a head that is cut may end inside a word.
            boolean isCut =
                    token.end() == text.length() && token.group().strip().matches("(?!true|null)[a-z-]{1,4}");
            if (isCut && head.length < HEAD) {
                return false;
            }
            at = token.end();
        }
        return at == text.length() && !text.isBlank();
    }

    private static boolean isText(byte[] head) {
        // A character may be cut at the end.
        for (int cut = 0; cut <= 3 && cut <= head.length; cut++) {
            try {
                String text = StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(head, 0, head.length - cut))
                        .toString();
                return text.chars().allMatch(c -> c >= ' ' || c == '\t' || c == '\n' || c == '\r' || c == '\f');
            } catch (CharacterCodingException e) {
                if (head.length < HEAD) {
                    return false;
                }
            }
        }
        return false;
    }
}
