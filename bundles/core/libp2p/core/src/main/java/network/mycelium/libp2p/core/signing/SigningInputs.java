package network.mycelium.libp2p.core.signing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;

/// Builds the input of a signature, for both its signer and its verifier.
public final class SigningInputs {
    private static final int BYTE_STRING = 0x40;
    private static final int TEXT_STRING = 0x60;
    private static final int ARRAY_OF_FOUR = 0x84;

    private SigningInputs() {}

    /// The `Sig_structure` of a COSE_Sign1 message (RFC 9052, section 4.4).
    public static byte[] cose(byte[] protectedHeaders, byte[] externalData, byte[] payload) {
        var out = new ByteArrayOutputStream(protectedHeaders.length + externalData.length + payload.length + 32);
        out.write(ARRAY_OF_FOUR);
        string(TEXT_STRING, "Signature1".getBytes(UTF_8), out);
        string(BYTE_STRING, protectedHeaders, out);
        string(BYTE_STRING, externalData, out);
        string(BYTE_STRING, payload, out);
        return out.toByteArray();
    }

    private static void string(int type, byte[] bytes, ByteArrayOutputStream out) {
        int length = bytes.length;
        int size = length < 24 ? 0 : length < 1 << 8 ? 1 : length < 1 << 16 ? 2 : 4;
        out.write(type | (size == 0 ? length : 24 + Integer.numberOfTrailingZeros(size)));
        for (int shift = 8 * (size - 1); shift >= 0; shift -= 8) {
            out.write(length >>> shift);
        }
        out.writeBytes(bytes);
    }

    /// The pre-authentication encoding of DSSE.
    public static byte[] dsse(String payloadType, byte[] payload) {
        var out = new ByteArrayOutputStream();
        String head = "DSSEv1 " + payloadType.getBytes(UTF_8).length + " " + payloadType + " " + payload.length + " ";
        out.writeBytes(head.getBytes(UTF_8));
        out.writeBytes(payload);
        return out.toByteArray();
    }
}
