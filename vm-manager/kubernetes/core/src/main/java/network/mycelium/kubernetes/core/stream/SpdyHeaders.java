package network.mycelium.kubernetes.core.stream;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.ProtocolException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/// The header blocks of one SPDY/3 connection. All blocks of a direction form one zlib stream, so their order matters.
final class SpdyHeaders implements AutoCloseable {
    static final int MAX_BLOCK = 8 << 10;

    /// The protocol's zlib dictionary has these words, each after its length, and then the text.
    private static final String WORDS = """
            options,head,post,put,delete,trace,accept,accept-charset,accept-encoding,accept-language,accept-ranges,\
            age,allow,authorization,cache-control,connection,content-base,content-encoding,content-language,\
            content-length,content-location,content-md5,content-range,content-type,date,etag,expect,expires,from,host,\
            if-match,if-modified-since,if-none-match,if-range,if-unmodified-since,last-modified,location,max-forwards,\
            pragma,proxy-authenticate,proxy-authorization,range,referer,retry-after,server,te,trailer,\
            transfer-encoding,upgrade,user-agent,vary,via,warning,www-authenticate,method,get,status,200 OK,version,\
            HTTP/1.1,url,public,set-cookie,keep-alive,origin""";

    private static final String TEXT = """
            100101201202205206300302303304305306307402405406407408409410411412413414415416417502504505\
            203 Non-Authoritative Information204 No Content301 Moved Permanently400 Bad Request401 Unauthorized\
            403 Forbidden404 Not Found500 Internal Server Error501 Not Implemented503 Service Unavailable\
            Jan Feb Mar Apr May Jun Jul Aug Sept Oct Nov Dec 00:00:00 Mon, Tue, Wed, Thu, Fri, Sat, Sun, GMT\
            chunked,text/html,image/png,image/jpg,image/gif,application/xml,application/xhtml+xml,text/plain,\
            text/javascript,publicprivatemax-age=gzip,deflate,sdchcharset=utf-8charset=iso-8859-1,utf-,*,enq=0.""";

    private final Inflater inflater = new Inflater();
    private final Deflater deflater = new Deflater(Deflater.BEST_SPEED);

    SpdyHeaders() {
        deflater.setDictionary(dictionary());
    }

    static byte[] dictionary() {
        ByteBuffer bytes = ByteBuffer.allocate(MAX_BLOCK);
        for (String word : WORDS.split(",")) {
            bytes.putInt(word.length()).put(word.getBytes(US_ASCII));
        }
        bytes.put(TEXT.getBytes(US_ASCII));
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    /// @return the values by their names in lower case
    Map<String, String> read(ByteBuffer compressed) throws ProtocolException {
        try {
            ByteBuffer block = inflate(compressed);
            Map<String, String> headers = new HashMap<>();
            for (int count = block.getInt(); count > 0; count--) {
                headers.put(text(block).toLowerCase(Locale.ROOT), text(block));
            }
            return headers;
        } catch (DataFormatException | BufferUnderflowException | IllegalArgumentException e) {
            throw new ProtocolException("The client sent invalid SPDY headers: " + e);
        }
    }

    private ByteBuffer inflate(ByteBuffer compressed) throws DataFormatException {
        ByteBuffer block = ByteBuffer.allocate(MAX_BLOCK + 1);
        inflater.setInput(compressed);
        inflater.inflate(block);
        if (inflater.needsDictionary()) {
            inflater.setDictionary(dictionary());
            inflater.inflate(block);
        }
        if (!block.hasRemaining()) {
            throw new DataFormatException("more than %d bytes".formatted(MAX_BLOCK));
        }
        return block.flip();
    }

    private static String text(ByteBuffer block) {
        int length = block.getInt();
        if (length < 0 || length > block.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        block.get(bytes);
        return new String(bytes, UTF_8);
    }

    /// The next block to send, without headers.
    byte[] emptyBlock() {
        byte[] compressed = new byte[64];
        deflater.setInput(new byte[Integer.BYTES]);
        return Arrays.copyOf(compressed, deflater.deflate(compressed, 0, compressed.length, Deflater.SYNC_FLUSH));
    }

    @Override
    public void close() {
        inflater.end();
        deflater.end();
    }
}
