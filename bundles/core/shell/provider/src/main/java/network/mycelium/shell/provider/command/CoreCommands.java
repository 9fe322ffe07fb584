package network.mycelium.shell.provider.command;

/// Is there once the commands of the core are.
public interface CoreCommands {}
