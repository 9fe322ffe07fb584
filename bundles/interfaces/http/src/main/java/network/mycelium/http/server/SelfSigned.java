package network.mycelium.http.server;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import network.mycelium.libp2p.core.der.Der;

/// A self-signed certificate (RFC 5280) for `localhost` and loopback addresses, by a P-256 key made for it. A caller
/// trusts it by its fingerprint, or by its file.
record SelfSigned(PrivateKey key, X509Certificate certificate) {
    private static final Duration VALID = Duration.ofDays(3650);
    private static final Duration CLOCK_SKEW = Duration.ofHours(1);
    /// ecdsa-with-SHA256.
    private static final byte[] ALGORITHM = Der.sequence(Der.oid("1.2.840.10045.4.3.2"));
    /// CN=mycelium.
    private static final byte[] NAME = Der.sequence(Der.set(Der.sequence(Der.oid("2.5.4.3"), Der.text("mycelium"))));

    static SelfSigned make(SecureRandom random, Instant now) throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"), random);
        KeyPair pair = generator.generateKeyPair();
        byte[] toSign = Der.sequence(
                Der.tagged(0xa0, Der.integer(BigInteger.TWO)), // version 3
                Der.integer(new BigInteger(63, random).add(BigInteger.ONE)),
                ALGORITHM,
                NAME,
                Der.sequence(Der.time(now.minus(CLOCK_SKEW)), Der.time(now.plus(VALID))),
                NAME,
                pair.getPublic().getEncoded(),
                Der.tagged(0xa3, Der.sequence(names())));
        var signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(pair.getPrivate(), random);
        signature.update(toSign);
        byte[] encoded = Der.sequence(toSign, ALGORITHM, Der.bits(signature.sign()));
        var certificate = (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
        return new SelfSigned(pair.getPrivate(), certificate);
    }

    /// The extension subjectAltName.
    private static byte[] names() {
        byte[] names = Der.sequence(
                Der.tagged(0x82, "localhost".getBytes(StandardCharsets.US_ASCII)),
                Der.tagged(0x87, new byte[] {127, 0, 0, 1}),
                Der.tagged(0x87, loopback6()));
        return Der.sequence(Der.oid("2.5.29.17"), Der.octets(names));
    }

    private static byte[] loopback6() {
        byte[] address = new byte[16];
        address[15] = 1;
        return address;
    }
}
