package network.mycelium.telemetry.provider.prometheus;

import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import network.mycelium.node.command.Json;
import network.mycelium.telemetry.core.promql.PromQl;
import network.mycelium.telemetry.series.QueryResult;
import network.mycelium.telemetry.series.QueryResult.Type;
import network.mycelium.telemetry.series.Series;

/// A successful answer in Prometheus's JSON. It is written piece by piece, as it may hold millions of samples.
///
/// @param data a [QueryResult], or what [Json] writes
record Answer(Object data, List<String> warnings) {
    void write(Writer out) throws IOException {
        out.write("{\"status\":\"success\",\"data\":");
        if (data instanceof QueryResult result) {
            out.write("{\"resultType\":\"" + result.type().name().toLowerCase(Locale.ROOT) + "\",\"result\":");
            result(out, result);
            out.write('}');
        } else {
            Json.write(out, data);
        }
        if (!warnings.isEmpty()) {
            out.write(",\"warnings\":" + Json.write(warnings));
        }
        out.write('}');
    }

    static String error(RequestRefusal refusal) {
        return "{\"status\":\"error\",\"errorType\":\"%s\",\"error\":%s}"
                .formatted(refusal.type(), Json.write(refusal.getMessage()));
    }

    private static void result(Writer out, QueryResult result) throws IOException {
        switch (result.type()) {
            case SCALAR -> sample(out, result.series().getFirst(), 0);
            case STRING ->
                out.write("[" + seconds(result.series().getFirst().time(0)) + "," + Json.write(result.text()) + "]");
            case VECTOR, MATRIX -> {
                out.write('[');
                String separator = "";
                for (Series series : result.series()) {
                    out.write(separator);
                    series(out, series, result.type() == Type.MATRIX);
                    separator = ",";
                }
                out.write(']');
            }
        }
    }

    private static void series(Writer out, Series series, boolean matrix) throws IOException {
        out.write("{\"metric\":" + Json.write(series.labels().toMap()) + (matrix ? ",\"values\":[" : ",\"value\":"));
        for (int i = 0; i < series.size(); i++) {
            out.write(i == 0 ? "" : ",");
            sample(out, series, i);
        }
        out.write(matrix ? "]}" : "}");
    }

    private static void sample(Writer out, Series series, int index) throws IOException {
        out.write("[" + seconds(series.time(index)) + ",\"" + PromQl.number(series.value(index)) + "\"]");
    }

    private static String seconds(long millis) {
        return millis % 1000 == 0
                ? Long.toString(millis / 1000)
                : BigDecimal.valueOf(millis, 3).toPlainString();
    }
}
