package network.mycelium.kubernetes.core.schema.type;

/// The types whose values have no parts that are merged or owned separately.
public enum Scalar implements Type {
    STRING("string", "a string", ""),
    BOOL("bool", "true or false", false),
    INT("int", "an integer of 32 bits", 0L),
    LONG("long", "an integer of at most 18 digits", 0L),
    BYTES("bytes", "a string in base64", ""),
    QUANTITY("quantity", "a quantity such as 500m or 1Gi", "0"),
    INT_OR_STRING("intOrString", "an integer of 32 bits or a string", 0L),
    TIME("time", "a time such as 2025-01-31T12:00:00Z", null),
    MICRO_TIME("microTime", "a time such as 2025-01-31T12:00:00.000000Z", null),
    /// A structure whose fields are not described, because the network never uses them. Protobuf loses its content.
    OBJECT("object", "an object", null),
    /// An object that is JSON in protobuf, too.
    JSON("json", "an object", null);

    private final String keyword;
    private final String expectation;
    private final Object zero;

    Scalar(String keyword, String expectation, Object zero) {
        this.keyword = keyword;
        this.expectation = expectation;
        this.zero = zero;
    }

    String keyword() {
        return keyword;
    }

    /// For errors.
    String expectation() {
        return expectation;
    }

    /// What an absent value means; null if it stays absent.
    public Object zero() {
        return zero;
    }
}
