package network.mycelium.ipfs.provider.names;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.gateway.rpc.Call;
import network.mycelium.ipfs.gateway.rpc.Endpoint;
import network.mycelium.ipfs.gateway.rpc.Json;
import network.mycelium.ipfs.provider.names.NameService.Publication;
import network.mycelium.ipfs.replication.ipns.IpnsKeys;
import network.mycelium.ipfs.replication.ipns.IpnsName;
import network.mycelium.ipfs.replication.ipns.IpnsRecord;
import network.mycelium.support.http.HttpException;
import network.mycelium.support.http.Query;

/// Kubo's `name/*`, and `routing/get` and `routing/put` for IPNS records.
record NameEndpoints(NameService names) {
    /// Kubo's command line sends its defaults as if the user had given them.
    private static final String DEFAULT_LIFETIME = "48h0m0s";

    private static final long DEFAULT_RECORD_COUNT = 16;

    /// The type of a routing event with a value.
    private static final int VALUE_EVENT = 5;

    List<Endpoint> all() {
        return List.of(
                Endpoint.of(
                                "name/publish",
                                this::publish,
                                "key|k",
                                "resolve",
                                "lifetime|t",
                                "ttl",
                                "quieter|Q",
                                "v1compat",
                                "allow-offline",
                                "sequence",
                                "ipns-base")
                        .without("allow-delegated"),
                Endpoint.of(
                        "name/resolve",
                        this::resolve,
                        "recursive|r",
                        "nocache|n",
                        "dht-record-count|dhtrc",
                        "dht-timeout|dhtt",
                        "stream|s"),
                Endpoint.of("name/inspect", NameEndpoints::inspect, "verify", "dump"),
                Endpoint.of("name/get", this::get),
                Endpoint.of("name/put", this::putName, "allow-offline", "quiet|q")
                        .without("force", "f", "allow-delegated"),
                Endpoint.of("name/pubsub/state", call -> call.emit("Enabled", false)),
                Endpoint.of("routing/get", this::getValue),
                Endpoint.of("routing/put", this::putValue, "allow-offline"));
    }

    /// An offline request must say that it accepts a single copy, as in Kubo.
    private static boolean allowsOffline(Call call) throws HttpException {
        boolean allowed = call.options().flag("allow-offline", false);
        if (!allowed && call.patience().isZero()) {
            throw new HttpException(400, "can't publish while offline: pass `--allow-offline` to override");
        }
        return allowed;
    }

    private void publish(Call call) throws IOException {
        Query options = call.options();
        Function<IpnsName, String> format = RpcValues.nameFormat(call);
        String key = options.text("key").orElse(IpnsKeys.SELF);
        var publication = new Publication(
                key,
                call.argument(),
                options.text("lifetime").equals(Optional.of(DEFAULT_LIFETIME))
                        ? NameService.LIFETIME
                        : RpcValues.duration(call, "lifetime", NameService.LIFETIME),
                RpcValues.duration(call, "ttl", NameService.TTL),
                RpcValues.natural(call, "sequence"),
                options.flag("v1compat", true),
                options.flag("resolve", true),
                allowsOffline(call));
        IpnsName name = names.keys().signer(key).name();
        IpnsRecord record = names.publish(publication, call.patience());
        call.emit("Name", format.apply(name), "Value", record.terms().value());
    }

    private void resolve(Call call) throws IOException {
        Query options = call.options();
        if (options.number("dht-record-count").orElse(DEFAULT_RECORD_COUNT) != DEFAULT_RECORD_COUNT) {
            throw new HttpException(400, "this node does not offer the option dht-record-count: it uses no DHT");
        }
        Duration limit = RpcValues.duration(call, "dht-timeout", Duration.ZERO);
        String name = call.arguments().isEmpty()
                ? names.keys().get(IpnsKeys.SELF).name().toString()
                : call.argument();
        call.emit(
                "Path",
                names.resolvePath(
                        call.names(),
                        name,
                        options.flag("recursive", true),
                        options.flag("nocache", false),
                        limit.isZero() ? call.patience() : Collections.min(List.of(limit, call.patience()))));
    }

    private static void inspect(Call call) throws IOException {
        byte[] bytes = RpcValues.file(call, IpnsRecord.MAX_BYTES);
        IpnsRecord record = IpnsRecord.parse(bytes);
        Ipld validation = new Ipld.Null();
        Optional<IpnsName> name = call.options().text("verify").map(IpnsName::parse);
        if (name.isPresent()) {
            String reason = problem(record, name.get());
            validation = Json.of(
                    "Valid",
                    reason.isEmpty(),
                    "Reason",
                    reason,
                    "Name",
                    name.get().toString());
        }
        call.emit(
                "Entry",
                Json.of(
                        "Value", record.terms().value(),
                        "ValidityType", 0,
                        "Validity", record.expires().toString(),
                        "Sequence", new Ipld.Int(new BigInteger(Long.toUnsignedString(record.sequence()))),
                        "TTL", record.terms().ttl().toNanos()),
                "PbSize",
                bytes.length,
                "SignatureType",
                record.terms().hasV1() ? "V1+V2" : "V2",
                "HexDump",
                call.options().flag("dump", true) ? dump(bytes) : "",
                "Validation",
                validation);
    }

    /// Why a record is not valid for a name; empty if it is.
    private static String problem(IpnsRecord record, IpnsName name) {
        try {
            return record.verify(name).expires().isAfter(Instant.now()) ? "" : "record is expired";
        } catch (IllegalArgumentException e) {
            return e.getMessage();
        }
    }

    /// As `hexdump -C` prints it.
    private static String dump(byte[] bytes) {
        HexFormat hex = HexFormat.ofDelimiter(" ");
        var text = new StringBuilder();
        for (int from = 0; from < bytes.length; from += 16) {
            int to = Math.min(bytes.length, from + 16);
            int middle = Math.min(to, from + 8);
            text.append("%08x  %-23s  %-23s  |%s|\n"
                    .formatted(
                            from,
                            hex.formatHex(bytes, from, middle),
                            hex.formatHex(bytes, middle, to),
                            new String(bytes, from, to - from, ISO_8859_1).replaceAll("[^ -~]", ".")));
        }
        return text.toString();
    }

    private byte[] record(Call call) throws IOException {
        return names.require(IpnsName.parse(call.argument()), call.patience()).toBytes();
    }

    private void get(Call call) throws IOException {
        byte[] record = record(call);
        call.stream("application/vnd.ipfs.ipns-record", record.length).write(record);
    }

    private void getValue(Call call) throws IOException {
        call.emit("ID", "", "Type", VALUE_EVENT, "Extra", Base64.getEncoder().encodeToString(record(call)));
    }

    private IpnsName put(Call call) throws IOException {
        IpnsName name = IpnsName.parse(RpcValues.arguments(call, "name").getFirst());
        names.put(name, RpcValues.file(call, IpnsRecord.MAX_BYTES), allowsOffline(call), call.patience());
        return name;
    }

    private void putName(Call call) throws IOException {
        IpnsName name = put(call);
        call.emit(
                "Name",
                name.toString(),
                "Value",
                names.require(name, Duration.ZERO).terms().value());
    }

    private void putValue(Call call) throws IOException {
        call.emit("ID", put(call).id().toString(), "Type", VALUE_EVENT, "Extra", "");
    }
}
