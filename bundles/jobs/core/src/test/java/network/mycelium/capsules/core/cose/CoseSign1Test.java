package network.mycelium.capsules.core.cose;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mycelium.libp2p.core.keys.KeyType;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.core.keys.PublicKey;
import network.mycelium.libp2p.provider.NodeEnvelopes;
import network.mycelium.testing.PublicFiles;
import org.json.JSONObject;
import org.junit.jupiter.api.Test;

/// Runs the vectors of cose-wg/Examples.
class CoseSign1Test {
    private static final long ES256 = -7;
    private static final HexFormat HEX = HexFormat.of();

    @Test
    void the_nine_sign1_tests_pass_or_fail_as_they_state() throws Exception {
        try (Stream<Path> listed = Files.list(PublicFiles.path("cose/sign1-tests"))) {
            List<Path> files = listed.toList();
            assertThat(files).hasSize(9);
            for (Path file : files) {
                var vector = new JSONObject(Files.readString(file));
                assertThat(accepts(vector)).as("%s", file).isEqualTo(!vector.optBoolean("fail"));
            }
        }
    }

    @Test
    void the_ed25519_example_verifies_and_this_signer_reproduces_its_signature() throws Exception {
        var vector = new JSONObject(Files.readString(PublicFiles.path("cose/eddsa-examples/eddsa-sig-01.json")));
        assertThat(accepts(vector)).isTrue();
        var signer = new NodeEnvelopes(new NodeKey(HEX.parseHex((String) vector.query("/input/sign0/key/d_hex"))));
        byte[] plaintext = ((String) vector.query("/input/plaintext")).getBytes(UTF_8);
        assertThat(signer.signCose(HEX.parseHex("a201270300"), plaintext))
                .isEqualTo(message(vector).signature());
    }

    @Test
    void malformed_messages_are_refused() {
        Map<String, String> cases = Map.of(
                "",
                "truncated",
                "d28340a0f6",
                "four fields",
                "d29f",
                "indefinite",
                "d28443a10127a10127f640",
                "repeated",
                "d28444a1028101a0f640",
                "not supported",
                "d28440a0f64000",
                "bytes follow",
                "d2845b7fffffffffffffff",
                "truncated",
                "d28440a105" + "81".repeat(100),
                "nested");
        cases.forEach((hex, problem) ->
                assertThatThrownBy(() -> CoseSign1.parse(HEX.parseHex(hex))).hasMessageContaining(problem));
    }

    private static CoseSign1 message(JSONObject vector) {
        return CoseSign1.parse(HEX.parseHex((String) vector.query("/output/cbor")));
    }

    private static boolean accepts(JSONObject vector) {
        var input = (JSONObject) vector.query("/input/sign0");
        JSONObject key = input.getJSONObject("key");
        CoseSign1 message;
        try {
            message = message(vector);
        } catch (IllegalArgumentException refused) {
            return false;
        }
        return message.verify(HEX.parseHex(input.optString("external")), (algorithm, _, signed, signature) -> {
            if (algorithm == CoseSign1.EDDSA) {
                return new PublicKey(KeyType.ED25519, HEX.parseHex(key.getString("x_hex"))).verify(signed, signature);
            }
            return algorithm == ES256 && verifyP256(key, signed, signature);
        });
    }

    private static boolean verifyP256(JSONObject key, byte[] signed, byte[] signature) {
        Function<String, BigInteger> coordinate =
                name -> new BigInteger(1, Base64.getUrlDecoder().decode(key.getString(name)));
        try {
            var curve = AlgorithmParameters.getInstance("EC");
            curve.init(new ECGenParameterSpec("secp256r1"));
            var point = new ECPoint(coordinate.apply("x"), coordinate.apply("y"));
            var verifier = Signature.getInstance("SHA256withECDSAinP1363Format");
            verifier.initVerify(KeyFactory.getInstance("EC")
                    .generatePublic(new ECPublicKeySpec(point, curve.getParameterSpec(ECParameterSpec.class))));
            verifier.update(signed);
            return verifier.verify(signature);
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }
}
