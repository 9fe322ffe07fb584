package network.mycelium.ipfs.provider.names;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.gateway.rpc.Call;
import network.mycelium.ipfs.gateway.rpc.Endpoint;
import network.mycelium.ipfs.gateway.rpc.Json;
import network.mycelium.ipfs.replication.ipns.IpnsKey;
import network.mycelium.ipfs.replication.ipns.IpnsKeys;
import network.mycelium.ipfs.replication.ipns.IpnsName;
import network.mycelium.ipfs.replication.ipns.IpnsPublicKey;
import network.mycelium.libp2p.multiformats.Multibase;
import network.mycelium.support.http.HttpException;

/// Kubo's `key/*`. As in Kubo, no private key leaves the node by RPC.
record KeyEndpoints(IpnsKeys keys) {
    /// The size limit of a key file.
    static final int MAX_KEY = 16 << 10;

    private static final int MAX_SIGNED = 4 << 20;
    private static final String PEM = "pem-pkcs8-cleartext";
    private static final String PROTOBUF = "libp2p-protobuf-cleartext";

    List<Endpoint> all() {
        return List.of(
                Endpoint.of("key/gen", this::generate, "type|t", "size|s", "ipns-base"),
                Endpoint.of("key/list", this::list, "l", "ipns-base"),
                Endpoint.of("key/ls", this::list, "l", "ipns-base"),
                Endpoint.of("key/rename", this::rename, "force|f", "ipns-base"),
                Endpoint.of("key/rm", this::remove, "l", "ipns-base"),
                Endpoint.of("key/import", this::importKey, "format|f", "ipns-base")
                        .without("allow-any-key-type"),
                Endpoint.of("key/export", KeyEndpoints::export, "output|o", "format|f"),
                Endpoint.of("key/sign", this::sign, "key|k", "ipns-base"),
                Endpoint.of("key/verify", this::verify, "key|k", "signature|s", "ipns-base"));
    }

    private static Ipld describe(String label, IpnsName name, Function<IpnsName, String> format) {
        return Json.of("Name", label, "Id", format.apply(name));
    }

    private void generate(Call call) throws IOException {
        Function<IpnsName, String> format = RpcValues.nameFormat(call);
        String label = RpcValues.arguments(call, "name").getFirst();
        String type = call.options().text("type").orElse("ed25519").toLowerCase(Locale.ROOT);
        call.emit(describe(
                label, keys.generate(label, type, call.options().number("size")).name(), format));
    }

    private void list(Call call) throws IOException {
        Function<IpnsName, String> format = RpcValues.nameFormat(call);
        call.emit(
                "Keys",
                keys.list(false).entrySet().stream()
                        .map(one -> describe(one.getKey(), one.getValue().name(), format))
                        .toList());
    }

    private void rename(Call call) throws IOException {
        Function<IpnsName, String> format = RpcValues.nameFormat(call);
        List<String> labels = RpcValues.arguments(call, "name", "newName");
        IpnsName name = keys.get(labels.getFirst()).name();
        boolean replaced =
                keys.rename(labels.getFirst(), labels.getLast(), call.options().flag("force", false));
        call.emit("Was", labels.getFirst(), "Now", labels.getLast(), "Id", format.apply(name), "Overwrite", replaced);
    }

    private void remove(Call call) throws IOException {
        Function<IpnsName, String> format = RpcValues.nameFormat(call);
        List<Ipld> removed = new ArrayList<>();
        for (String label : call.someArguments()) {
            IpnsName name = keys.get(label).name();
            keys.remove(label);
            removed.add(describe(label, name, format));
        }
        call.emit("Keys", removed);
    }

    private void importKey(Call call) throws IOException {
        Function<IpnsName, String> format = RpcValues.nameFormat(call);
        String label = RpcValues.arguments(call, "name").getFirst();
        byte[] file = RpcValues.file(call, MAX_KEY);
        String actual = IpnsKey.isPem(file) ? PEM : PROTOBUF;
        String declared = call.options().text("format").orElse(PROTOBUF);
        if (!declared.equals(actual)) {
            throw new HttpException(400, "the key is not %s: try again with format=%s".formatted(declared, actual));
        }
        call.emit(describe(label, keys.add(label, IpnsKey.parse(file)).name(), format));
    }

    private static void export(Call call) throws HttpException {
        throw new HttpException(400, "keys are not exported by RPC; run `mycelium ipfs key export` on the node's host");
    }

    /// The prefix keeps such a signature from passing for that of a record.
    private static byte[] message(Call call) throws IOException {
        var message = new ByteArrayOutputStream();
        message.writeBytes("libp2p-key signed message:".getBytes(UTF_8));
        message.writeBytes(RpcValues.file(call, MAX_SIGNED));
        return message.toByteArray();
    }

    private void sign(Call call) throws IOException {
        String label = call.options().text("key").orElse(IpnsKeys.SELF);
        IpnsKey key = keys.signer(label);
        call.emit(
                "Key",
                describe(label, key.name(), RpcValues.nameFormat(call)),
                "Signature",
                Multibase.BASE64_URL.encode(key.sign(message(call))));
    }

    private void verify(Call call) throws IOException {
        String label = call.options().text("key").orElse(IpnsKeys.SELF);
        boolean isLabel = keys.list(false).containsKey(label);
        Optional<IpnsPublicKey> inline =
                isLabel ? Optional.empty() : IpnsName.parse(label).inlineKey();
        IpnsPublicKey key =
                inline.isPresent() ? inline.get() : keys.signer(label).publicKey();
        String signature = call.options()
                .text("signature")
                .orElseThrow(() -> new HttpException(400, "the option signature is required"));
        call.emit(
                "Key",
                describe(isLabel ? label : "", key.name(), RpcValues.nameFormat(call)),
                "SignatureValid",
                key.verify(message(call), Multibase.decode(signature).bytes()));
    }
}
