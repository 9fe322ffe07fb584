"""Runs a module in Wasmtime with fuel: reference.py MODULE DIRECTORY RUNS ARGUMENT...

DIRECTORY has in/ and out/, and receives the files stdout and stderr. Prints the exit code and CPU seconds of each run.
"""
import sys
import time

import wasmtime

file, directory, runs, *arguments = sys.argv[1:]
config = wasmtime.Config()
config.consume_fuel = True
engine = wasmtime.Engine(config)
module = wasmtime.Module.from_file(engine, file)
linker = wasmtime.Linker(engine)
linker.define_wasi()

for _ in range(int(runs)):
    start = time.process_time()
    wasi = wasmtime.WasiConfig()
    wasi.argv = ["program", *arguments]
    wasi.env = [("GREETING", "hello")]
    wasi.stdout_file = directory + "/stdout"
    wasi.stderr_file = directory + "/stderr"
    wasi.preopen_dir(directory + "/in", "/in")
    wasi.preopen_dir(directory + "/out", "/out")
    store = wasmtime.Store(engine)
    store.set_wasi(wasi)
    store.set_fuel(10**13)
    try:
        linker.instantiate(store, module).exports(store)["_start"](store)
        code = 0
    except wasmtime.ExitTrap as exit_trap:
        code = exit_trap.code
    print(code, time.process_time() - start)
