package network.mycelium.telemetry.core.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/// Trusts the certificate authorities of a PEM text instead of Java's.
public final class CertificateAuthorities {
    private static final Pattern PEM =
            Pattern.compile("-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\\s]++-----END CERTIFICATE-----");

    private CertificateAuthorities() {}

    /// The certificates of a text, without comments and private keys.
    public static List<String> certificates(String pem) {
        return PEM.matcher(pem.replace("\r", ""))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    /// @param pem empty for Java's authorities
    /// @throws IllegalArgumentException if the text has an invalid certificate, or none
    public static SSLSocketFactory sockets(String pem) {
        if (pem.isEmpty()) {
            // The launcher keeps this default, unlike that of SSLSocketFactory, free of foreign settings.
            return HttpsURLConnection.getDefaultSSLSocketFactory();
        }
        try {
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (String certificate : certificates(pem)) {
                var bytes = new ByteArrayInputStream(certificate.getBytes(StandardCharsets.US_ASCII));
                store.setCertificateEntry(
                        Integer.toString(store.size()),
                        CertificateFactory.getInstance("X.509").generateCertificate(bytes));
            }
            if (store.size() == 0) {
                throw new IllegalArgumentException("expected a certificate in PEM format");
            }
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            var tls = SSLContext.getInstance("TLS");
            tls.init(null, trust.getTrustManagers(), null);
            return tls.getSocketFactory();
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException("a certificate is invalid: " + e.getMessage(), e);
        }
    }
}
