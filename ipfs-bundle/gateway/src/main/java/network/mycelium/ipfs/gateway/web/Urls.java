package network.mycelium.ipfs.gateway.web;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import network.mycelium.ipfs.core.ipld.NameBytes;
import network.mycelium.support.http.HttpRequest;

/// Makes text safe as a URL in a header. Existing escapes and delimiters stay.
final class Urls {
    private Urls() {}

    static String of(String text) {
        return escape(NameBytes.encode(text));
    }

    /// For a part of the request line, whose bytes the server reads as ISO 8859-1.
    static String ofRequest(String text) {
        return escape(text.getBytes(ISO_8859_1));
    }

    /// The query of a request with its `?`, or nothing.
    static String query(HttpRequest request) {
        return request.rawQuery().map(query -> "?" + ofRequest(query)).orElse("");
    }

    private static String escape(byte[] bytes) {
        var out = new StringBuilder(bytes.length);
        for (byte one : bytes) {
            if (one > ' ' && one < 0x7f && "\"<>\\^`{|}".indexOf(one) < 0) {
                out.append((char) one);
            } else {
                out.append("%%%02X".formatted(one));
            }
        }
        return out.toString();
    }
}
