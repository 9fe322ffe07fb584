package network.mycelium.kubernetes.provider.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// What an operator signs for one write. See docs/formats/kubernetes.md.
///
/// @param sequence orders the contents of a key. It is the time in microseconds, but above that of the replaced content
/// @param base a revision of the primary spore shortly before the write, which limits when it can be stored
/// @param content JSON, possibly compressed and then encrypted; empty for a deletion
/// @param size the bytes of the JSON
/// @param keyId names the key that encrypts the content; empty if none does
record ObjectRecord(
        String network,
        String key,
        long sequence,
        long base,
        byte[] content,
        int size,
        boolean compressed,
        String keyId) {
    static final int MAX_JSON = 3 << 20;
    private static final String DOMAIN = "mycelium-kubernetes-object";
    private static final byte[] TYPE = "/mycelium/kubernetes/object/1".getBytes(UTF_8);
    private static final int COMPRESS_FROM = 2048;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final SecureRandom RANDOM = new SecureRandom();

    /// A record whose signature is valid.
    record Signed(PeerId signer, ObjectRecord record) {}

    /// @param object empty for a deletion
    static ObjectRecord of(Authority authority, ObjectKey key, long sequence, long base, Optional<JsonObject> object) {
        byte[] json = object.map(
                        found -> Metadata.with(found, "resourceVersion", null).toBytes())
                .orElse(new byte[0]);
        if (json.length > MAX_JSON) {
            throw StatusException.tooLarge("an object has at most 3 MiB");
        }
        boolean compressed = json.length >= COMPRESS_FROM;
        byte[] content = compressed ? deflate(json) : json;
        String keyId = object.isPresent() && key.kind() == Kind.SECRET ? authority.currentKeyId() : "";
        if (!keyId.isEmpty()) {
            content = encrypt(authority.key(keyId), key.toString(), content);
        }
        return new ObjectRecord(
                authority.networkId(), key.toString(), sequence, base, content, json.length, compressed, keyId);
    }

    boolean isDeletion() {
        return size == 0;
    }

    byte[] seal(Envelopes envelopes) {
        return envelopes.seal(
                DOMAIN,
                TYPE,
                new ProtoWriter()
                        .text(1, network)
                        .text(2, key)
                        .varint(3, sequence)
                        .varint(4, base)
                        .bytes(5, content)
                        .varint(6, size)
                        .varint(7, compressed ? 1 : 0)
                        .text(8, keyId)
                        .toBytes());
    }

    /// @throws IllegalArgumentException if it is malformed, or its signature is invalid
    static Signed open(Envelopes envelopes, byte[] envelope) {
        Envelopes.Opened opened = envelopes.open(DOMAIN, envelope);
        if (!Arrays.equals(opened.type(), TYPE)) {
            throw new IllegalArgumentException("unknown format");
        }
        String[] texts = {"", "", ""};
        long[] numbers = new long[4];
        byte[] content = {};
        var reader = new ProtoReader(opened.payload());
        for (int field = reader.next(); field != 0; field = reader.next()) {
            switch (field) {
                case 1 -> texts[0] = reader.utf8();
                case 2 -> texts[1] = reader.utf8();
                case 3 -> numbers[0] = reader.varint();
                case 4 -> numbers[1] = reader.varint();
                case 5 -> content = reader.bytes();
                case 6 -> numbers[2] = reader.varint();
                case 7 -> numbers[3] = reader.varint();
                case 8 -> texts[2] = reader.utf8();
                default -> {}
            }
        }
        if (numbers[2] < 0 || numbers[2] > MAX_JSON) {
            throw new IllegalArgumentException("invalid size");
        }
        return new Signed(
                opened.signer(),
                new ObjectRecord(
                        texts[0],
                        texts[1],
                        numbers[0],
                        numbers[1],
                        content,
                        (int) numbers[2],
                        numbers[3] != 0,
                        texts[2]));
    }

    /// Empty for a deletion.
    ///
    /// @throws IllegalArgumentException if the content is malformed
    /// @throws StatusException if its key is unavailable
    Optional<JsonObject> object(Authority authority) {
        if (isDeletion()) {
            return Optional.empty();
        }
        byte[] plain = keyId.isEmpty() ? content : decrypt(authority.key(keyId));
        JsonObject object = JsonObject.parse(new String(compressed ? inflate(plain) : plain, UTF_8));
        if (!ObjectKey.of(object).toString().equals(key)) {
            throw new IllegalArgumentException("it holds another object");
        }
        return Optional.of(object);
    }

    private static byte[] deflate(byte[] json) {
        var out = new ByteArrayOutputStream();
        try (var deflating = new DeflaterOutputStream(out)) {
            deflating.write(json);
        } catch (IOException e) {
            throw new UncheckedIOException("A stream in memory does not fail", e);
        }
        return out.toByteArray();
    }

    private byte[] inflate(byte[] deflated) {
        try (var in = new InflaterInputStream(new ByteArrayInputStream(deflated))) {
            return in.readNBytes(size);
        } catch (IOException e) {
            throw new IllegalArgumentException("its content cannot be decompressed", e);
        }
    }

    private static byte[] encrypt(byte[] secret, String key, byte[] plain) {
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        try {
            byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, secret, nonce, key).doFinal(plain);
            return ByteBuffer.allocate(NONCE_BYTES + encrypted.length)
                    .put(nonce)
                    .put(encrypted)
                    .array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is unavailable", e);
        }
    }

    private byte[] decrypt(byte[] secret) {
        try {
            return cipher(Cipher.DECRYPT_MODE, secret, content, key)
                    .doFinal(content, NONCE_BYTES, content.length - NONCE_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("its content cannot be decrypted", e);
        }
    }

    private static Cipher cipher(int mode, byte[] secret, byte[] nonce, String key) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(secret, "AES"), new GCMParameterSpec(TAG_BITS, nonce, 0, NONCE_BYTES));
        cipher.updateAAD(key.getBytes(UTF_8));
        return cipher;
    }
}
