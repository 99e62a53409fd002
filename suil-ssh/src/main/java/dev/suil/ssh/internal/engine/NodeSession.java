package dev.suil.ssh.internal.engine;

import dev.suil.internal.plan.show.SafeText;
import dev.suil.internal.plan.warn.PlanWarnings;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.shell.ApplyChannel;
import java.util.List;

/**
 * The means with which the stages reach one host and report on it. It holds none of their results.
 *
 * @param context its listener gets only safe text
 */
public record NodeSession(
        String name, RunContext context, SafeText safe, Timeline timeline, NodeLink link, FactReader reader) {

    public void report(RunEvent event) {
        context.listener().on(event);
    }

    public void notice(NoticeCode code, String message) {
        report(new Events.Notice(name, message, code));
    }

    public void warn(List<PlanWarnings.Warning> warnings) {
        warnings.forEach(warning -> notice(NoticeCode.valueOf(warning.kind().name()), warning.text()));
    }

    public boolean isInterrupted() {
        return context.interruption().asked();
    }

    /** Takes the host's lock. */
    public ApplyChannel lock() throws NodeFailure, TransportException {
        link.setLocked();
        return HostLock.take(
                link, context.source().operator(), context.interruption(), text -> notice(NoticeCode.WAITING, text));
    }
}
