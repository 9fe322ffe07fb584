package network.mycelium.itests;

import java.io.IOException;
import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The methods of compiled tests, with their strings and their calls. A call through an interface is not followed.
record CompiledMethods(Map<String, Method> byName) {
    private static final Set<String> SETUP = Set.of("BeforeAll", "BeforeEach", "AfterEach", "AfterAll");

    /// @param name with its class and its descriptor
    /// @param annotations their simple names
    /// @param tags JUnit's, of the method and of its class
    /// @param calls the names of the methods and lambdas that it uses
    record Method(
            ClassDesc owner,
            String name,
            Set<String> annotations,
            Set<String> tags,
            List<String> strings,
            List<String> calls) {
        boolean isSetup() {
            return name.contains(".<") || annotations.stream().anyMatch(SETUP::contains);
        }
    }

    static CompiledMethods in(Path... directories) throws IOException {
        Map<String, Method> methods = new TreeMap<>();
        for (Path directory : directories) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file :
                        files.filter(one -> one.toString().endsWith(".class")).toList()) {
                    ClassModel type = ClassFile.of().parse(file);
                    type.methods().stream().map(one -> read(type, one)).forEach(one -> methods.put(one.name(), one));
                }
            }
        }
        return new CompiledMethods(methods);
    }

    List<Method> methods() {
        return List.copyOf(byName.values());
    }

    /// The methods with a tag, and the setup of their classes.
    List<Method> runFor(String tag) {
        Set<ClassDesc> classes = methods().stream()
                .filter(method -> method.tags().contains(tag))
                .map(Method::owner)
                .collect(Collectors.toSet());
        return methods().stream()
                .filter(method -> method.tags().contains(tag) || (classes.contains(method.owner()) && method.isSetup()))
                .toList();
    }

    /// These methods, and all that they call directly or indirectly.
    List<Method> reachedFrom(List<Method> roots) {
        Map<String, Method> reached = new TreeMap<>();
        var pending = new ArrayDeque<>(roots);
        while (!pending.isEmpty()) {
            Method method = pending.remove();
            if (reached.putIfAbsent(method.name(), method) == null) {
                method.calls().stream()
                        .map(byName::get)
                        .filter(Objects::nonNull)
                        .forEach(pending::add);
            }
        }
        return List.copyOf(reached.values());
    }

    private static Method read(ClassModel type, MethodModel method) {
        List<ConstantDesc> constants = new ArrayList<>();
        List<String> calls = new ArrayList<>();
        for (CodeElement element : method.code().map(CodeModel::elementList).orElse(List.of())) {
            switch (element) {
                case ConstantInstruction constant -> constants.add(constant.constantValue());
                // Concatenations and lambdas.
                case InvokeDynamicInstruction dynamic -> constants.addAll(dynamic.bootstrapArgs());
                case InvokeInstruction call ->
                    calls.add(name(
                            call.owner().asSymbol(),
                            call.name().stringValue(),
                            call.type().stringValue()));
                case FieldInstruction field -> calls.add(name(field.owner().asSymbol(), "<clinit>", "()V"));
                default -> {}
            }
        }
        List<String> strings = new ArrayList<>();
        for (ConstantDesc constant : constants) {
            if (constant instanceof String text) {
                strings.add(text);
            } else if (constant instanceof DirectMethodHandleDesc handle) {
                calls.add(name(handle.owner(), handle.methodName(), handle.lookupDescriptor()));
            }
        }
        ClassDesc owner = type.thisClass().asSymbol();
        Set<String> tags = new HashSet<>();
        Stream.concat(annotations(type), annotations(method))
                .flatMap(CompiledMethods::tags)
                .forEach(tags::add);
        return new Method(
                owner,
                name(
                        owner,
                        method.methodName().stringValue(),
                        method.methodType().stringValue()),
                annotations(method).map(one -> one.classSymbol().displayName()).collect(Collectors.toSet()),
                tags,
                strings,
                calls);
    }

    private static String name(ClassDesc owner, String method, String descriptor) {
        return owner.descriptorString().replaceAll("^L|;$", "") + "." + method + descriptor;
    }

    private static Stream<Annotation> annotations(AttributedElement element) {
        return element.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                .flatMap(attribute -> attribute.annotations().stream());
    }

    private static Stream<String> tags(Annotation annotation) {
        return Set.of("Tag", "Tags").contains(annotation.classSymbol().displayName())
                ? tags(annotation.elements().getFirst().value())
                : Stream.empty();
    }

    private static Stream<String> tags(AnnotationValue value) {
        return switch (value) {
            case AnnotationValue.OfString text -> Stream.of(text.stringValue());
            case AnnotationValue.OfArray several -> several.values().stream().flatMap(CompiledMethods::tags);
            case AnnotationValue.OfAnnotation one -> tags(one.annotation());
            default -> Stream.empty();
        };
    }
}
