package dev.suil.cli.render;

import dev.suil.ssh.internal.report.text.Colours;
import dev.suil.ssh.report.Report;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The forms in which a {@link Report} is printed. */
public enum ReportFormat {
    TEXT,
    MARKDOWN,
    HTML;

    /** The valid values for the option. */
    public static final String WORDS = "text|markdown|html";

    /** The constant for {@code word}; empty if the word is not valid. */
    public static Optional<ReportFormat> named(String word) {
        return List.of(WORDS.split("\\|")).contains(word)
                ? Optional.of(valueOf(word.toUpperCase(Locale.ROOT)))
                : Optional.empty();
    }

    public String of(Report report, int width, Colours colours) {
        return switch (this) {
            case TEXT -> report.text(width, colours.on());
            case MARKDOWN -> report.markdown();
            case HTML -> report.html();
        };
    }
}
