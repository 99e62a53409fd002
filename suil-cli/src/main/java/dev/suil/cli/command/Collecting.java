package dev.suil.cli.command;

import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.internal.event.Events;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Frees what finished nodes have left. A connection lives long enough to reach the old generation, and Java enlarges
 * that rather than collect it.
 */
final class Collecting implements RunListener {

    private static final int NODES = 100;

    private final RunListener next;
    private final Runnable collect;
    private final AtomicInteger ended = new AtomicInteger();

    Collecting(RunListener next, Runnable collect) {
        this.next = next;
        this.collect = collect;
    }

    @Override
    public void on(RunEvent event) {
        next.on(event);
        if (event instanceof Events.NodeEnded && ended.incrementAndGet() % NODES == 0) {
            collect.run();
        }
    }
}
