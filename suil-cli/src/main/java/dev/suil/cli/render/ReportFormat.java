package dev.suil.cli.render;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The forms in which a {@link ChangeReport} is printed. */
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

    public String of(ChangeReport report, Layout layout, Colours colours) {
        return switch (this) {
            case TEXT -> ReportText.of(report, layout, colours);
            case MARKDOWN -> ReportMarkdown.of(report, layout.diffs());
            case HTML -> ReportHtml.of(report, layout.diffs());
        };
    }
}
