package network.mycelium.component.provider.readiness;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// What the runtime DTO of a whiteboard says about services. All versions of the servlet and JAX-RS whiteboards name
/// them by the public fields `serviceId` and `failureReason`, so it needs none of their classes.
///
/// @param serving the IDs of the services that are in use
/// @param failures the reasons of the others, by ID
/// @param unreadable why the runtime gave no DTO, or empty
record WhiteboardReport(Set<Long> serving, Map<Long, Integer> failures, String unreadable) {
    private static final List<String> SERVLET_PARTS = List.of(
            "ServletContext",
            "FailedServletContext",
            "FailedServlet",
            "FailedResource",
            "FailedFilter",
            "FailedListener");

    static WhiteboardReport unreadable(String why) {
        return new WhiteboardReport(Set.of(), Map.of(), why);
    }

    /// @param runtime null if it has gone
    static WhiteboardReport of(Object runtime) throws ReflectiveOperationException {
        var report = new WhiteboardReport(new HashSet<>(), new HashMap<>(), "");
        if (runtime != null) {
            Object dto = ServicePoll.invoke(runtime, "getRuntimeDTO");
            report.read(parts(dto), null, Collections.newSetFromMap(new IdentityHashMap<>()));
        }
        return report;
    }

    /// Pax Web's API bundle does not import the type of the field `serviceDTO`, so reflection cannot list the fields of
    /// its servlet runtime DTO. A handle resolves only the field that it names.
    private static Object parts(Object dto) throws ReflectiveOperationException {
        Class<?> type = dto.getClass();
        if (!type.getName().matches("org\\.osgi\\.service\\.(http|servlet)\\.runtime\\.dto\\.RuntimeDTO")) {
            return dto;
        }
        List<Object> parts = new ArrayList<>();
        for (String part : SERVLET_PARTS) {
            Class<?> element = Class.forName(type.getPackageName() + "." + part + "DTO", false, type.getClassLoader());
            String field = Character.toLowerCase(part.charAt(0)) + part.substring(1) + "DTOs";
            parts.add((Object) MethodHandles.publicLookup()
                    .findVarHandle(type, field, element.arrayType())
                    .get(dto));
        }
        return parts.toArray();
    }

    /// @param inherited the failure of the enclosing context or application, or null
    private void read(Object value, Integer inherited, Set<Object> seen) throws ReflectiveOperationException {
        if (value instanceof Object[] several) {
            for (Object one : several) {
                read(one, inherited, seen);
            }
        } else if (value != null && isDto(value.getClass()) && seen.add(value)) {
            Map<String, Object> fields = new HashMap<>();
            for (Field field : value.getClass().getFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    fields.put(field.getName(), field.get(value));
                }
            }
            Integer failure = fields.get("failureReason") instanceof Integer own ? own : inherited;
            if (fields.get("serviceId") instanceof Long id) {
                if (failure == null) {
                    serving.add(id);
                } else {
                    failures.put(id, failure);
                }
            }
            for (Object part : fields.values()) {
                read(part, failure, seen);
            }
        }
    }

    /// By the name of the base class, which the runtime may take from another bundle. Aries uses anonymous subclasses.
    private static boolean isDto(Class<?> type) {
        return type != null && (type.getName().equals("org.osgi.dto.DTO") || isDto(type.getSuperclass()));
    }
}
