package network.mycelium.distribution;

import static java.lang.classfile.ClassFile.ACC_FINAL;
import static java.lang.classfile.ClassFile.ACC_PRIVATE;
import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.classfile.ClassFile.ACC_SUPER;
import static java.lang.classfile.ClassFile.ACC_SYNTHETIC;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.CLASS_INIT_NAME;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.NestHostAttribute;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A class that stands for several lambdas of one nest, and implements the interfaces of all. An instance has the
/// number
/// of its lambda and the captured values. It is a nestmate, so it may call private methods.
final class LambdaClass {
    private static final String NUMBER = "n";
    private static final String FACTORY = "of";

    /// The field for the `index`-th captured value of a type.
    private record Field(ClassDesc type, int index) {
        String name() {
            return "v" + index;
        }
    }

    private final ClassDesc name;
    private final ClassDesc nestHost;
    private final int version;
    private final ClassDesc type;
    private final List<Lambda> lambdas = new ArrayList<>();

    /// @param version the major version of the nest host's class file
    /// @param type as which callers get an instance; the verifier accepts `Object` for any interface
    LambdaClass(ClassDesc name, ClassDesc nestHost, int version, ClassDesc type) {
        this.name = name;
        this.nestHost = nestHost;
        this.version = version;
        this.type = type;
    }

    ClassDesc name() {
        return name;
    }

    /// Adds a lambda, and writes the code that replaces its captured values on the stack with its instance.
    void instantiate(Lambda lambda, CodeBuilder code) {
        if (!lambdas.contains(lambda)) {
            lambdas.add(lambda);
        }
        int number = lambdas.indexOf(lambda);
        if (lambda.captured().isEmpty()) {
            code.getstatic(name, constant(number), type);
        } else {
            code.loadConstant(number).invokestatic(name, FACTORY, factory(fields(lambda)));
        }
    }

    byte[] build() {
        Set<List<Field>> shapes = new LinkedHashSet<>();
        lambdas.forEach(lambda -> shapes.add(fields(lambda)));
        List<Field> all = shapes.stream().flatMap(List::stream).distinct().toList();
        return ClassFile.of().build(name, builder -> {
            builder.withVersion(version, 0)
                    .withFlags(ACC_FINAL | ACC_SUPER | ACC_SYNTHETIC)
                    .withInterfaceSymbols(lambdas.stream()
                            .map(lambda -> lambda.implemented().type())
                            .distinct()
                            .toList())
                    .with(NestHostAttribute.of(nestHost))
                    .withField(NUMBER, CD_int, ACC_PRIVATE | ACC_FINAL)
                    .withMethodBody(INIT_NAME, constructor(all), ACC_PRIVATE, code -> construct(code, all));
            lambdas.stream()
                    .map(lambda -> lambda.implemented().method())
                    .distinct()
                    .forEach(method -> builder.withMethodBody(
                            method.name(), method.descriptor(), ACC_PUBLIC, code -> dispatch(code, method)));
            all.forEach(field -> builder.withField(field.name(), field.type(), ACC_PRIVATE | ACC_FINAL));
            shapes.forEach(shape ->
                    builder.withMethodBody(FACTORY, factory(shape), ACC_STATIC, code -> create(code, shape, all)));
            addConstants(builder);
        });
    }

    /// A lambda that captures nothing has one instance.
    private void addConstants(ClassBuilder builder) {
        List<Integer> numbers = IntStream.range(0, lambdas.size())
                .filter(number -> lambdas.get(number).captured().isEmpty())
                .boxed()
                .toList();
        if (numbers.isEmpty()) {
            return;
        }
        numbers.forEach(number -> builder.withField(constant(number), type, ACC_STATIC | ACC_FINAL));
        builder.withMethodBody(CLASS_INIT_NAME, MTD_void, ACC_STATIC, code -> {
            numbers.forEach(number -> code.loadConstant(number)
                    .invokestatic(name, FACTORY, factory(List.of()))
                    .putstatic(name, constant(number), type));
            code.return_();
        });
    }

    private void construct(CodeBuilder code, List<Field> all) {
        code.aload(0).invokespecial(CD_Object, INIT_NAME, MTD_void);
        for (int i = 0; i < all.size(); i++) {
            Field field = all.get(i);
            code.aload(0)
                    .loadLocal(TypeKind.from(field.type()), code.parameterSlot(i))
                    .putfield(name, field.name(), field.type());
        }
        code.aload(0).iload(code.parameterSlot(all.size())).putfield(name, NUMBER, CD_int);
        code.return_();
    }

    private void create(CodeBuilder code, List<Field> shape, List<Field> all) {
        code.new_(name).dup();
        for (Field field : all) {
            TypeKind kind = TypeKind.from(field.type());
            if (shape.contains(field)) {
                code.loadLocal(kind, code.parameterSlot(shape.indexOf(field)));
            } else if (kind == TypeKind.REFERENCE) {
                code.aconst_null();
            } else {
                code.iconst_0().conversion(TypeKind.INT, kind.asLoadable());
            }
        }
        code.iload(code.parameterSlot(shape.size()))
                .invokespecial(name, INIT_NAME, constructor(all))
                .areturn();
    }

    private void dispatch(CodeBuilder code, Lambda.Method method) {
        List<SwitchCase> cases = IntStream.range(0, lambdas.size())
                .filter(number -> lambdas.get(number).implemented().method().equals(method))
                .mapToObj(number -> SwitchCase.of(number, code.newLabel()))
                .toList();
        if (cases.size() > 1) {
            code.aload(0).getfield(name, NUMBER, CD_int);
            code.lookupswitch(cases.getLast().target(), cases.subList(0, cases.size() - 1));
        }
        for (SwitchCase one : cases) {
            Lambda lambda = lambdas.get(one.caseValue());
            List<Field> fields = fields(lambda);
            code.labelBinding(one.target());
            lambda.call(code, i -> {
                Field field = fields.get(i);
                code.aload(0).getfield(name, field.name(), field.type());
            });
        }
    }

    private static List<Field> fields(Lambda lambda) {
        List<Field> fields = new ArrayList<>();
        for (ClassDesc captured : lambda.captured()) {
            ClassDesc erased = captured.isPrimitive() ? captured : CD_Object;
            long earlier =
                    fields.stream().filter(field -> field.type().equals(erased)).count();
            fields.add(new Field(erased, (int) earlier));
        }
        return fields;
    }

    private MethodTypeDesc factory(List<Field> shape) {
        return constructor(shape).changeReturnType(type);
    }

    private static MethodTypeDesc constructor(List<Field> fields) {
        return MethodTypeDesc.of(
                CD_void,
                Stream.concat(fields.stream().map(Field::type), Stream.of(CD_int))
                        .toList());
    }

    private static String constant(int number) {
        return "c" + number;
    }
}
