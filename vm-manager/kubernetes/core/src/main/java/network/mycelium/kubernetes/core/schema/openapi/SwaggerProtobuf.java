package network.mycelium.kubernetes.core.schema.openapi;

import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.node.command.Json;
import network.mycelium.wire.ProtoWriter;

/// Encodes an OpenAPI 2 document as the message `openapi.v2.Document`, the only form that kubectl and Helm read. It
/// covers what they use: the schemas, and the query parameters of each PATCH.
public final class SwaggerProtobuf {
    private SwaggerProtobuf() {}

    public static byte[] encode(JsonObject document) {
        var info = new ProtoWriter().text(1, document.text("info", "title")).text(2, document.text("info", "version"));
        var paths = new ProtoWriter();
        for (String path : document.child("paths").keySet()) {
            if (document.has("paths", path, "patch")) {
                paths.message(
                        2,
                        named(path, new ProtoWriter().message(8, operation(document.child("paths", path, "patch")))));
            }
        }
        return new ProtoWriter()
                .text(1, document.text("swagger"))
                .message(2, info)
                .message(8, paths)
                .message(9, schemas(document.child("definitions")))
                .toBytes();
    }

    private static ProtoWriter operation(JsonObject operation) {
        var message = new ProtoWriter();
        operation.texts("consumes").forEach(type -> message.text(7, type));
        for (JsonObject parameter : operation.children("parameters")) {
            var query = new ProtoWriter()
                    .text(2, "query")
                    .text(4, parameter.text("name"))
                    .text(6, "string");
            // A ParametersItem with a Parameter with a NonBodyParameter.
            message.message(8, wrapped(1, wrapped(2, wrapped(3, query))));
        }
        return extensions(message, 13, operation);
    }

    private static ProtoWriter schemas(JsonObject byName) {
        var message = new ProtoWriter();
        byName.keySet().forEach(name -> message.message(1, named(name, schema(byName.child(name)))));
        return message;
    }

    private static ProtoWriter schema(JsonObject schema) {
        var message = new ProtoWriter();
        for (String name : schema.keySet()) {
            switch (name) {
                case "$ref" -> message.text(1, schema.text(name));
                case "format" -> message.text(2, schema.text(name));
                case "description" -> message.text(4, schema.text(name));
                case "required" -> schema.texts(name).forEach(field -> message.text(19, field));
                case "additionalProperties" -> message.message(21, wrapped(1, schema(schema.child(name))));
                case "type" -> message.message(22, new ProtoWriter().text(1, schema.text(name)));
                case "items" -> message.message(23, wrapped(1, schema(schema.child(name))));
                case "properties" -> message.message(25, schemas(schema.child(name)));
                default -> {}
            }
        }
        return extensions(message, 31, schema);
    }

    /// The value of an extension is YAML, of which JSON is a subset.
    private static ProtoWriter extensions(ProtoWriter message, int number, JsonObject object) {
        object.forEach((name, value) -> {
            if (name.startsWith("x-")) {
                message.message(number, named(name, new ProtoWriter().text(2, Json.write(value))));
            }
        });
        return message;
    }

    private static ProtoWriter named(String name, ProtoWriter value) {
        return new ProtoWriter().text(1, name).message(2, value);
    }

    private static ProtoWriter wrapped(int number, ProtoWriter value) {
        return new ProtoWriter().message(number, value);
    }
}
