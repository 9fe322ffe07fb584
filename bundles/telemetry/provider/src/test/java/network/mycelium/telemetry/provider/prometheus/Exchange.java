package network.mycelium.telemetry.provider.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import org.json.JSONObject;

/// One request to the servlet without a server, and its answer.
final class Exchange {
    private final ByteArrayOutputStream answer = new ByteArrayOutputStream();
    int status = 200;

    /// @param target the path below the servlet, with its query
    Exchange(PrometheusServlet servlet, String method, String target, Map<String, String> headers, byte[] body) {
        String[] parts = target.split("\\?", 2);
        var request = fake(HttpServletRequest.class, (_, called, arguments) -> switch (called.getName()) {
            case "getMethod" -> method;
            case "getPathInfo" -> "/" + parts[0];
            case "getQueryString" -> parts.length > 1 ? parts[1] : null;
            case "getContentType" -> headers.get("Content-Type");
            case "getHeader" -> headers.get((String) arguments[0]);
            case "getContentLengthLong" -> -1L;
            case "getInputStream" -> new Input(new ByteArrayInputStream(body));
            default -> throw new UnsupportedOperationException(called.getName());
        });
        servlet.service(request, fake(HttpServletResponse.class, (_, called, arguments) -> {
            status = called.getName().equals("setStatus") ? (Integer) arguments[0] : status;
            return called.getName().equals("getOutputStream") ? new Output() : null;
        }));
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    String text() {
        return answer.toString(UTF_8);
    }

    JSONObject json() {
        return new JSONObject(text());
    }

    private static final class Input extends ServletInputStream {
        private final ByteArrayInputStream bytes;

        Input(ByteArrayInputStream bytes) {
            this.bytes = bytes;
        }

        @Override
        public int read() {
            return bytes.read();
        }

        @Override
        public int read(byte[] into, int offset, int length) {
            return bytes.read(into, offset, length);
        }

        @Override
        public boolean isFinished() {
            return bytes.available() == 0;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setReadListener(ReadListener listener) {
            throw new UnsupportedOperationException();
        }
    }

    private final class Output extends ServletOutputStream {
        @Override
        public void write(int value) {
            answer.write(value);
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setWriteListener(WriteListener listener) {
            throw new UnsupportedOperationException();
        }
    }
}
