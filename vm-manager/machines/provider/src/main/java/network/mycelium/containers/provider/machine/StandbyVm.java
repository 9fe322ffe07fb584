package network.mycelium.containers.provider.machine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import network.mycelium.containers.machines.qemu.VirtualMachine;
import network.mycelium.ram.Guest;
import network.mycelium.ram.GuestDisk;
import network.mycelium.ram.Standby;

/// A standby VM. It takes over when the other node fails, if it is still scheduled here and may run.
final class StandbyVm implements Standby {
    private final Endophyte of;
    private final VmFence right;
    private final Standby waiting;
    private volatile boolean complete;

    StandbyVm(Endophyte of, VmFence right, Standby waiting) {
        this.of = of;
        this.right = right;
        this.waiting = waiting;
    }

    @Override
    public Path memory() {
        return waiting.memory();
    }

    @Override
    public void write(long offset, ByteBuffer data) throws IOException {
        waiting.write(offset, data);
    }

    @Override
    public void zero(GuestDisk.Range range) throws IOException {
        waiting.zero(range);
    }

    @Override
    public void complete() {
        complete = true;
    }

    boolean isComplete() {
        return complete;
    }

    @Override
    public boolean isReady() {
        return of.isWanted() && waiting.isReady();
    }

    @Override
    public boolean isSettled() {
        return right.isSettled() || of.isClosed();
    }

    @Override
    public Guest resume(byte[] devices) throws IOException {
        if (!of.isWanted()) {
            throw new IOException(of.name() + " is no longer scheduled on this node");
        }
        right.goOn();
        boolean done = false;
        try {
            var machine = (VirtualMachine) waiting.resume(devices);
            of.wentOn(machine);
            done = true;
            return machine;
        } finally {
            if (!done) {
                right.release();
            }
        }
    }

    @Override
    public void close() {
        waiting.close();
        of.lost(this);
    }
}
