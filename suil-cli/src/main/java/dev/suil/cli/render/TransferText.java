package dev.suil.cli.render;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.event.Events;
import java.util.Locale;

/** The progress of a large transfer, such as {@code 1.2 of 3.0 GiB (40%)}. */
final class TransferText {

    private static final double MIB = 1 << 20;
    private static final double GIB = 1 << 30;

    private TransferText() {}

    static String of(Events.TransferProgressed event) {
        boolean large = event.total() >= GIB;
        String format = large ? "%.1f" : "%.0f";
        double unit = large ? GIB : MIB;
        return Messages.text(
                "TransferText.sent",
                String.format(Locale.ROOT, format, event.sent() / unit),
                String.format(Locale.ROOT, format, event.total() / unit),
                large ? "GiB" : "MiB",
                percent(event));
    }

    static int percent(Events.TransferProgressed event) {
        return event.sent() >= event.total() ? 100 : (int) (100 * event.sent() / event.total());
    }
}
