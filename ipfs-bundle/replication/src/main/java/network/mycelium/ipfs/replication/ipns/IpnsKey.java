package network.mycelium.ipfs.replication.ipns;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.NamedParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.OptionalLong;
import network.mycelium.wire.ProtoWriter;

/// The private key of an IPNS name: Ed25519 or RSA. Thread-safe.
public final class IpnsKey {
    private static final int SEED_BYTES = 32;

    /// PKCS #8 around a seed (RFC 8410), and around a PKCS #1 key with the two lengths left open.
    private static final String ED25519_HEADER = "302e020100300506032b657004220420";

    private static final String RSA_HEADER = "3082%04x020100300d06092a864886f70d01010105000482%04x";
    private static final int RSA_HEADER_BYTES = 26;

    private static final String PEM_BEGIN = "-----BEGIN PRIVATE KEY-----";
    private static final String PEM_END = "-----END PRIVATE KEY-----";

    private final IpnsPublicKey publicKey;
    private final byte[] message;
    private final PrivateKey privateKey;

    /// @param secret the private key as libp2p encodes it
    private IpnsKey(IpnsPublicKey publicKey, byte[] secret, PrivateKey privateKey) {
        this.publicKey = publicKey;
        this.message =
                new ProtoWriter().varint(1, publicKey.type()).bytes(2, secret).toBytes();
        this.privateKey = privateKey;
    }

    /// The JDK derives a public key only while it generates a pair, so the seed poses as its random source.
    private static final class Seed extends SecureRandom {
        private static final long serialVersionUID = 1;

        private final byte[] bytes;

        private Seed(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public void nextBytes(byte[] target) {
            System.arraycopy(bytes, 0, target, 0, SEED_BYTES);
        }
    }

    /// @param seed 32 random bytes
    public static IpnsKey ed25519(byte[] seed) {
        if (seed.length != SEED_BYTES) {
            throw new IllegalArgumentException("An Ed25519 seed must have 32 bytes, not %d.".formatted(seed.length));
        }
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519", "SunEC");
            generator.initialize(NamedParameterSpec.ED25519, new Seed(seed));
            KeyPair pair = generator.generateKeyPair();
            if (!Arrays.equals(pair.getPrivate().getEncoded(), withHeader(ED25519_HEADER, seed))) {
                throw new IllegalStateException("This Java runtime does not derive an Ed25519 key from its seed");
            }
            byte[] encoded = pair.getPublic().getEncoded();
            byte[] point = Arrays.copyOfRange(encoded, IpnsPublicKey.ED25519_HEADER.length() / 2, encoded.length);
            byte[] secret =
                    ByteBuffer.allocate(2 * SEED_BYTES).put(seed).put(point).array();
            return new IpnsKey(new IpnsPublicKey(IpnsPublicKey.ED25519, point), secret, pair.getPrivate());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Ed25519 is not available", e);
        }
    }

    /// Generates a key.
    ///
    /// @param type `ed25519` or `rsa`
    /// @param bits the size of an RSA key; the default is 2,048
    /// @throws IllegalArgumentException if the type or the size is not supported
    public static IpnsKey generate(String type, OptionalLong bits, SecureRandom random) {
        if (type.equals("ed25519")) {
            if (bits.isPresent()) {
                throw new IllegalArgumentException("An Ed25519 key has a fixed size. Omit the size, or choose rsa.");
            }
            byte[] seed = new byte[SEED_BYTES];
            random.nextBytes(seed);
            return ed25519(seed);
        }
        if (!type.equals("rsa")) {
            throw new IllegalArgumentException("Invalid key type \"%s\": expected ed25519 or rsa.".formatted(type));
        }
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(IpnsPublicKey.checkedSize(bits.orElse(IpnsPublicKey.MIN_RSA_BITS)), random);
            return rsa(generator.generateKeyPair().getPrivate().getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("RSA is not available", e);
        }
    }

    private static IpnsKey rsa(byte[] pkcs8) {
        try {
            KeyFactory factory = KeyFactory.getInstance("RSA");
            if (!(factory.generatePrivate(new PKCS8EncodedKeySpec(pkcs8)) instanceof RSAPrivateCrtKey key)) {
                throw new IllegalArgumentException("The RSA key lacks its public exponent.");
            }
            IpnsPublicKey.checkedSize(key.getModulus().bitLength());
            byte[] open = factory.generatePublic(new RSAPublicKeySpec(key.getModulus(), key.getPublicExponent()))
                    .getEncoded();
            byte[] encoded = key.getEncoded();
            byte[] pkcs1 = Arrays.copyOfRange(encoded, RSA_HEADER_BYTES, encoded.length);
            return new IpnsKey(new IpnsPublicKey(IpnsPublicKey.RSA, open), pkcs1, key);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("Invalid private key: expected Ed25519 or RSA.", e);
        }
    }

    static byte[] withHeader(String hex, byte[] body) {
        return HexFormat.of().parseHex(hex + HexFormat.of().formatHex(body));
    }

    /// Whether a file is PEM rather than libp2p's protobuf.
    public static boolean isPem(byte[] file) {
        return new String(file, US_ASCII).contains("-----BEGIN ");
    }

    /// Reads either format of Kubo's `key export`.
    ///
    /// @throws IllegalArgumentException if the file has no unencrypted Ed25519 or RSA key
    public static IpnsKey parse(byte[] file) {
        if (isPem(file)) {
            return parsePem(new String(file, US_ASCII));
        }
        IpnsPublicKey fields = IpnsPublicKey.parse(file);
        long type = fields.type();
        byte[] data = fields.data();
        if (type == IpnsPublicKey.RSA && data.length < 1 << 15) {
            return rsa(withHeader(RSA_HEADER.formatted(data.length + RSA_HEADER_BYTES - 4, data.length), data));
        }
        if (type != IpnsPublicKey.ED25519 || data.length < 2 * SEED_BYTES) {
            throw new IllegalArgumentException("Invalid private key: expected Ed25519 or RSA.");
        }
        IpnsKey key = ed25519(Arrays.copyOf(data, SEED_BYTES));
        if (!Arrays.equals(key.publicKey.data(), Arrays.copyOfRange(data, SEED_BYTES, 2 * SEED_BYTES))) {
            throw new IllegalArgumentException("The key is corrupt: its public key does not match its private key.");
        }
        return key;
    }

    private static IpnsKey parsePem(String text) {
        int begin = text.indexOf(PEM_BEGIN);
        int end = text.indexOf(PEM_END, Math.max(0, begin) + PEM_BEGIN.length());
        if (begin < 0 || end < 0) {
            throw new IllegalArgumentException("Invalid PEM file: expected an unencrypted PRIVATE KEY (PKCS #8).");
        }
        byte[] der = Base64.getMimeDecoder().decode(text.substring(begin + PEM_BEGIN.length(), end));
        return HexFormat.of().formatHex(der).startsWith(ED25519_HEADER)
                ? ed25519(Arrays.copyOfRange(der, ED25519_HEADER.length() / 2, der.length))
                : rsa(der);
    }

    /// The key as libp2p's protobuf. Keep it secret.
    public byte[] message() {
        return message.clone();
    }

    /// The key as PEM with PKCS #8. Keep it secret.
    public byte[] pem() {
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(privateKey.getEncoded());
        return String.join("\n", PEM_BEGIN, body, PEM_END, "").getBytes(US_ASCII);
    }

    public IpnsPublicKey publicKey() {
        return publicKey;
    }

    public IpnsName name() {
        return publicKey.name();
    }

    public byte[] sign(byte[] data) {
        try {
            Signature signature = Signature.getInstance(publicKey.algorithm());
            signature.initSign(privateKey);
            signature.update(data);
            return signature.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("The key cannot sign: " + e.getMessage(), e);
        }
    }
}
