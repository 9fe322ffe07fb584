package network.mycelium.kubernetes.provider.server;

import java.io.IOException;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.kubernetes.core.api.DeleteOptions;
import network.mycelium.kubernetes.core.api.ObjectApi;
import network.mycelium.kubernetes.core.api.Selection;
import network.mycelium.kubernetes.core.api.WriteOptions;
import network.mycelium.kubernetes.core.object.FieldError;
import network.mycelium.kubernetes.core.object.FieldValidation;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.schema.BodyReader;
import network.mycelium.kubernetes.core.schema.PatchType;

/// Serves create, update, patch and delete.
record WriteRequests(ObjectApi api, ReadRequests reads, BodyReader bodies, WriteAudit audit) {
    private static final int MAX_MANAGER = 128;

    void create(ApiRequest request, ResourcePath route) throws IOException {
        WriteOptions options = options(request, "CreateOptions");
        JsonObject body = body(request, options);
        var key = new ObjectKey(route.kind(), route.namespace(), Metadata.name(body));
        request.send(
                201,
                audited(
                        request,
                        "create",
                        key,
                        "",
                        options.dryRun(),
                        () -> api.create(route.kind(), route.namespace(), body, options)));
    }

    void update(ApiRequest request, ResourcePath route) throws IOException {
        WriteOptions options = options(request, "UpdateOptions");
        JsonObject body = body(request, options);
        request.send(
                200,
                audited(
                        request,
                        "update",
                        route,
                        options,
                        () -> api.update(route.key(), route.subresource(), body, options)));
    }

    void patch(ApiRequest request, ResourcePath route) throws IOException {
        PatchType type = Arrays.stream(PatchType.values())
                .filter(candidate -> candidate.mediaType().equals(request.mediaType()))
                .findFirst()
                .orElseThrow(() -> StatusException.unsupportedMediaType(
                        "the body of the request was in an unknown format - accepted media types include: "
                                + Arrays.stream(PatchType.values())
                                        .map(PatchType::mediaType)
                                        .collect(Collectors.joining(", "))));
        WriteOptions options = options(request, "PatchOptions");
        if (type != PatchType.APPLY) {
            if (!request.parameter("force").isEmpty()) {
                throw invalid(
                        "PatchOptions", FieldError.forbidden("force", "may not be specified for non-apply patch"));
            }
            byte[] patch = request.body();
            request.send(
                    200,
                    audited(
                            request,
                            "patch",
                            route,
                            options,
                            () -> api.patch(route.key(), route.subresource(), type, patch, options)));
            return;
        }
        if (request.parameter("fieldManager").isEmpty()) {
            throw invalid("PatchOptions", FieldError.required("fieldManager", "is required for apply patch"));
        }
        JsonObject body = body(request, options);
        ObjectApi.Applied applied = audited(
                request, "apply", route, options, () -> api.apply(route.key(), route.subresource(), body, options));
        request.send(applied.created() ? 201 : 200, applied.object());
    }

    void delete(ApiRequest request, ResourcePath route) throws IOException {
        ObjectApi.Deleted deleted = delete(request, route.key(), deleteOptions(request));
        // Kubernetes returns the last state of these kinds, and a status for the others.
        boolean returnsObject = !deleted.gone()
                || EnumSet.of(
                                Kind.POD,
                                Kind.SERVICE,
                                Kind.SERVICE_ACCOUNT,
                                Kind.RESOURCE_QUOTA,
                                Kind.PERSISTENT_VOLUME_CLAIM)
                        .contains(route.kind());
        request.send(
                200,
                returnsObject
                        ? deleted.object()
                        : JsonObject.object(
                                "apiVersion", "v1",
                                "kind", "Status",
                                "metadata", JsonObject.EMPTY,
                                "status", "Success",
                                "details",
                                        StatusException.details(route.key())
                                                .with("uid", Metadata.uid(deleted.object()))));
    }

    void deleteCollection(ApiRequest request, ResourcePath route) throws IOException {
        Presentation presentation = Presentation.of(request);
        Selection selection = ReadRequests.selection(request, route);
        DeleteOptions options = deleteOptions(request);
        reads.store().sync();
        reads.store().requireComplete(route.kind());
        Selection.Page page = selection.list(reads.store().cache(), 0, 0, "");
        for (JsonObject object : page.items()) {
            try {
                delete(request, ObjectKey.of(object), options);
            } catch (StatusException e) {
                if (e.code() != 404) {
                    throw e;
                }
            }
        }
        reads.sendList(
                request,
                presentation,
                route.kind(),
                JsonObject.object("resourceVersion", Long.toString(page.revision())),
                page.items());
    }

    private ObjectApi.Deleted delete(ApiRequest request, ObjectKey key, DeleteOptions options) {
        return audited(request, "delete", key, "", options.dryRun(), () -> api.delete(key, options));
    }

    private <T> T audited(
            ApiRequest request, String verb, ResourcePath route, WriteOptions options, Supplier<T> write) {
        return audited(request, verb, route.key(), route.subresource(), options.dryRun(), write);
    }

    private <T> T audited(
            ApiRequest request, String verb, ObjectKey key, String subresource, boolean dryRun, Supplier<T> write) {
        if (dryRun) {
            return write.get();
        }
        audit.requireWritable();
        ObjectKey written = key;
        String outcome = "failed: 500";
        try {
            T result = write.get();
            if (key.name().isEmpty() && result instanceof JsonObject generated) {
                written = ObjectKey.of(generated);
            }
            outcome = "done";
            return result;
        } catch (StatusException e) {
            // Its message may quote the content.
            outcome = ("failed: " + e.code() + " " + e.reason()).strip();
            throw e;
        } finally {
            audit.record(request.exchange().grant().orElseThrow().name(), verb, written, subresource, outcome);
        }
    }

    private JsonObject body(ApiRequest request, WriteOptions options) throws IOException {
        return bodies.read(request.mediaType(), request.body(), options.validation(), options.warnings());
    }

    private static WriteOptions options(ApiRequest request, String type) {
        Presentation.of(request);
        String manager = request.parameter("fieldManager");
        if (manager.length() > MAX_MANAGER) {
            throw invalid(type, FieldError.tooLong("fieldManager", MAX_MANAGER));
        }
        if (manager.isEmpty()) {
            String program = request.header("User-Agent").split("/", -1)[0];
            manager = program.substring(0, Math.min(program.length(), MAX_MANAGER));
        }
        FieldValidation validation = switch (request.parameter("fieldValidation")) {
            case "", "Warn" -> FieldValidation.WARN;
            case "Ignore" -> FieldValidation.IGNORE;
            case "Strict" -> FieldValidation.STRICT;
            default ->
                throw invalid(
                        type,
                        FieldError.unsupported(
                                "fieldValidation",
                                request.parameter("fieldValidation"),
                                List.of("", "Ignore", "Strict", "Warn")));
        };
        boolean tenant = !request.exchange().grant().orElseThrow().namespaces().isEmpty();
        return new WriteOptions(
                manager,
                isDryRun(request.exchange().parameters("dryRun"), type),
                request.flag("force"),
                validation,
                tenant,
                request::warn);
    }

    private static boolean isDryRun(List<String> values, String type) {
        if (!values.stream().allMatch("All"::equals)) {
            throw invalid(type, FieldError.unsupported("dryRun", values, List.of("All")));
        }
        return !values.isEmpty();
    }

    /// A client sends them in the body or in the query.
    private DeleteOptions deleteOptions(ApiRequest request) throws IOException {
        byte[] body = request.body();
        JsonObject given = body.length > 0
                ? bodies.read(request.mediaType(), body, FieldValidation.IGNORE, request::warn)
                : JsonObject.object(
                        "propagationPolicy", request.parameter("propagationPolicy"),
                        "orphanDependents", request.flag("orphanDependents"),
                        "gracePeriodSeconds",
                                request.parameter("gracePeriodSeconds").isEmpty()
                                        ? null
                                        : request.number("gracePeriodSeconds"));
        // A dry run or a precondition of the wrong type must not turn into a plain deletion.
        if (given.has("dryRun")
                        && given.texts("dryRun").size()
                                != (given.at("dryRun") instanceof List<?> list ? list.size() : -1)
                || given.has("preconditions")
                        && !(given.at("preconditions") instanceof JsonObject conditions
                                && conditions.values().stream()
                                        .allMatch(value -> value == null || value instanceof String))) {
            throw StatusException.badRequest(
                    "DeleteOptions: dryRun has to be a list of strings, and preconditions an object of strings");
        }
        DeleteOptions.Propagation propagation = switch (given.text("propagationPolicy")) {
            case "" ->
                given.isTrue("orphanDependents")
                        ? DeleteOptions.Propagation.ORPHAN
                        : DeleteOptions.Propagation.BACKGROUND;
            case "Background" -> DeleteOptions.Propagation.BACKGROUND;
            case "Foreground" -> DeleteOptions.Propagation.FOREGROUND;
            case "Orphan" -> DeleteOptions.Propagation.ORPHAN;
            default ->
                throw invalid(
                        "DeleteOptions",
                        FieldError.unsupported(
                                "propagationPolicy",
                                given.text("propagationPolicy"),
                                List.of("Foreground", "Background", "Orphan", "nil")));
        };
        return new DeleteOptions(
                propagation,
                given.text("preconditions", "uid"),
                given.text("preconditions", "resourceVersion"),
                given.has("gracePeriodSeconds")
                        ? OptionalLong.of(given.number("gracePeriodSeconds"))
                        : OptionalLong.empty(),
                isDryRun(given.texts("dryRun"), "DeleteOptions")
                        || isDryRun(request.exchange().parameters("dryRun"), "DeleteOptions"));
    }

    private static StatusException invalid(String type, FieldError error) {
        return StatusException.invalid("meta.k8s.io", type, "", List.of(error));
    }
}
