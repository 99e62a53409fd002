package dev.suil.ssh;

import dev.suil.internal.json.JsonOutput;
import dev.suil.ssh.internal.event.EventJson;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;

/** Reports a run as JSON: one object per line for each event, with the event type in {@code event}. */
public final class ProgressJson implements RunListener {

    private final PrintStream out;

    public ProgressJson(PrintStream out) {
        this.out = out;
    }

    @Override
    public void on(RunEvent event) {
        try {
            JsonOutput.line(out, json -> {
                json.writeStartObject();
                EventJson.fields(event, json);
                json.writeEndObject();
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        out.print('\n');
        out.flush();
    }
}
