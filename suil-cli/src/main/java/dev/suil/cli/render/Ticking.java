package dev.suil.cli.render;

import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunListener;
import java.util.Timer;
import java.util.TimerTask;
import org.jspecify.annotations.Nullable;

/** Tells a log of each second between the first and the last event of a run. */
public final class Ticking implements RunListener {

    private static final long SECOND = 1000;

    private final ProgressText log;
    private @Nullable Timer timer;

    public Ticking(ProgressText log) {
        this.log = log;
    }

    @Override
    public void on(RunEvent event) {
        if (event instanceof RunEvent.RunStarted) {
            timer = new Timer("suil-progress", true);
            timer.scheduleAtFixedRate(
                    new TimerTask() {
                        @Override
                        public void run() {
                            log.tick();
                        }
                    },
                    SECOND,
                    SECOND);
        } else if (event instanceof RunEvent.RunEnded && timer != null) {
            timer.cancel();
        }
        log.on(event);
    }
}
