package network.mycelium.capsules.wasm.engine;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import network.mycelium.capsules.wasm.wasi.Fuel;
import network.mycelium.capsules.wasm.wasi.MemoryFileSystem;
import network.mycelium.capsules.wasm.wasi.Quota;
import network.mycelium.capsules.wasm.wasi.Termination;
import network.mycelium.capsules.wasm.wasi.Wasi;
import network.mycelium.capsules.wasm.wire.Cause;
import network.mycelium.capsules.wasm.wire.Ending;
import network.mycelium.capsules.wasm.wire.Frames;
import network.mycelium.capsules.wasm.wire.Task;
import run.endive.runtime.GlobalInstance;
import run.endive.runtime.HostFunction;
import run.endive.runtime.ImportValues;
import run.endive.runtime.Instance;
import run.endive.runtime.TableInstance;
import run.endive.wasm.WasmEngineException;
import run.endive.wasm.WasmModule;
import run.endive.wasm.types.FunctionImport;
import run.endive.wasm.types.MutabilityType;
import run.endive.wasm.types.Table;
import run.endive.wasm.types.TableLimits;
import run.endive.wasm.types.ValType;

/// One run of a module, in a new instance that shares no state with earlier runs.
final class ModuleRun {
    private static final int TABLE_ENTRY_BYTES = 32;

    private final CompiledModule compiled;
    private final Task task;
    private final Quota memory;
    private final MemoryFileSystem files;
    private final int fuelGlobal;
    private Fuel fuel;
    private int createdGlobals;
    private int exitCode;
    private String trap = "";

    /// Reads a task and its inputs.
    ModuleRun(CompiledModule compiled, DataInputStream node) throws IOException {
        this.compiled = compiled;
        task = Task.read(node);
        memory = new Quota(task.memoryBytes(), Cause.MEMORY);
        files = new MemoryFileSystem(memory, task.fileBytes());
        files.readInput(node);
        fuelGlobal = compiled.module().globalSection().globalCount() - 2;
    }

    /// Runs the program, and sends its output, its files and its ending.
    ///
    /// @return the peak of its memory
    long run(DataOutputStream node) throws IOException {
        fuel = new Fuel(Intrinsics.GLOBALS, fuelGlobal, task.fuel());
        Intrinsics.GLOBALS[fuelGlobal + 1] = Task.MAX_DEPTH;
        Cause cause = execute(node);
        if (cause == Cause.EXIT || cause == Cause.TRAP) {
            // The rewritten code signals both limits with a trap.
            if (fuel.isExhausted()) {
                cause = Cause.FUEL;
            } else if (Intrinsics.GLOBALS[fuelGlobal + 1] < 0) {
                cause = Cause.DEPTH;
            } else if (files.outputPathsFit()) {
                files.writeOutput(node);
            } else {
                cause = Cause.PATH_LENGTH;
            }
        }
        node.writeByte(Frames.END);
        new Ending(cause, exitCode, trap, fuel.used(), memory.peak()).write(node);
        node.flush();
        return memory.peak();
    }

    private Cause execute(DataOutputStream node) throws IOException {
        try (var linear = new LinearMemory(memory, fuel)) {
            Instance.builder(compiled.module())
                    .withMachineFactory(compiled::machine)
                    .withMemoryFactory(linear::open)
                    .withGlobalFactory((value, _, type, mutability) -> global(value, type, mutability))
                    .withTableFactory(this::table)
                    .withImportValues(imports(new Wasi(task, linear, memory, fuel, files, node)))
                    .withStart(true)
                    .build();
            return Cause.EXIT;
        } catch (Termination termination) {
            exitCode = termination.exitCode();
            return termination.reason();
        } catch (WasmEngineException e) {
            if (e.getCause() instanceof StackOverflowError) {
                return Cause.HOST_STACK;
            }
            trap = String.valueOf(e.getMessage()).replace("Trapped on ", "");
            return Cause.TRAP;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (RuntimeException e) {
            // Endive reports some faults of a program with the JDK's exceptions, whose messages vary with the JIT.
            trap = e.getClass().getSimpleName();
            return Cause.TRAP;
        } catch (StackOverflowError _) {
            return Cause.HOST_STACK;
        } catch (OutOfMemoryError _) {
            return Cause.HOST_HEAP;
        }
    }

    private ImportValues imports(Wasi wasi) {
        WasmModule module = compiled.module();
        ImportValues.Builder imports = ImportValues.builder();
        for (int i = 0; i < module.importSection().importCount(); i++) {
            var wanted = (FunctionImport) module.importSection().getImport(i);
            var type = module.typeSection().getType(wanted.typeIndex());
            imports.addFunction(new HostFunction(wanted.module(), wanted.name(), type, wasi.function(wanted.name())));
        }
        return imports.build();
    }

    /// Endive creates the globals in the order of their indexes.
    private GlobalInstance global(long value, ValType type, MutabilityType mutability) {
        int index = createdGlobals++;
        if (index < fuelGlobal) {
            Intrinsics.GLOBALS[index] = value;
        }
        return new SharedGlobal(index, type, mutability);
    }

    /// The table gets a copy of the limits, because Endive records growth in them.
    private TableInstance table(Table declared, int initialValue) {
        TableLimits limits = declared.limits();
        memory.use(TABLE_ENTRY_BYTES * limits.min());
        var copy =
                new Table(declared.elementType(), new TableLimits(limits.min(), limits.max()), declared.initialize());
        return new TableInstance(copy, initialValue) {
            @Override
            public int grow(int more, int value, Instance instance) {
                return reserve(more) ? super.grow(more, value, instance) : -1;
            }

            @Override
            public int growWithRef(int more, Object value, Instance instance) {
                return reserve(more) ? super.growWithRef(more, value, instance) : -1;
            }

            @Override
            public void setRef(int index, int value, Instance instance) {
                fuel.charge(1);
                super.setRef(index, value, instance);
            }

            @Override
            public void setObjRef(int index, Object value, Instance instance) {
                fuel.charge(1);
                super.setObjRef(index, value, instance);
            }

            private boolean reserve(int more) {
                if (size() + Integer.toUnsignedLong(more) > limits.max()) {
                    return false;
                }
                memory.use((long) TABLE_ENTRY_BYTES * more);
                fuel.charge((long) size() + more);
                return true;
            }
        };
    }

    /// Shows the globals of compiled code to the interpreter, which runs functions that exceed a JVM method.
    private static final class SharedGlobal extends GlobalInstance {
        private final int index;

        @SuppressWarnings("deprecation") // The builder that replaces this constructor cannot create a subclass.
        SharedGlobal(int index, ValType type, MutabilityType mutability) {
            super(0, 0, type, mutability);
            this.index = index;
        }

        @Override
        public long getValue() {
            return Intrinsics.GLOBALS[index];
        }

        @Override
        public long getValueLow() {
            return getValue();
        }

        @Override
        public void setValue(long value) {
            Intrinsics.GLOBALS[index] = value;
        }
    }
}
