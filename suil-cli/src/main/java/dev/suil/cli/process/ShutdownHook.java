package dev.suil.cli.process;

/** Runs an action when the process ends, for example after Ctrl-C, unless the hook is closed first. */
public final class ShutdownHook implements AutoCloseable {

    private final Thread thread;

    public ShutdownHook(Runnable action) {
        thread = new Thread(action, "suil-at-end");
        Runtime.getRuntime().addShutdownHook(thread);
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(thread);
        } catch (IllegalStateException e) {
            // the process is ending, so the action runs
        }
    }
}
