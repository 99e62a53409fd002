package dev.suil.cli.process;

import java.util.Optional;

/**
 * The terminal in raw mode, in which it sends each key immediately and does not echo it. Raw mode ends on
 * {@link #close} or when the process exits.
 */
public final class RawTerminal implements AutoCloseable {

    private final String before;
    private final ShutdownHook hook;

    private RawTerminal(String before) {
        this.before = before;
        this.hook = new ShutdownHook(this::restore);
    }

    /** Starts raw mode. Empty if the terminal does not support it. */
    public static Optional<RawTerminal> open() {
        Optional<String> before = Terminal.stty("-g").filter(settings -> settings.matches("[0-9A-Za-z:=]+"));
        if (before.isEmpty()) {
            return Optional.empty();
        }
        RawTerminal raw = new RawTerminal(before.get());
        if (Terminal.stty("-icanon", "-echo", "min", "1", "time", "0").isEmpty()) {
            raw.close();
            return Optional.empty();
        }
        return Optional.of(raw);
    }

    @Override
    public void close() {
        restore();
        hook.close();
    }

    private void restore() {
        Terminal.stty(before);
    }
}
