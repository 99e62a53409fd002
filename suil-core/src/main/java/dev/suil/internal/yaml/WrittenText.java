package dev.suil.internal.yaml;

import dev.suil.data.Entries;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.Reference;
import dev.suil.internal.support.data.Tagged;
import java.util.List;

/** Formats data as it was written, with its tags and lookups, on one line. Long text is truncated. */
public final class WrittenText {

    private static final int LONGEST = 100;

    private WrittenText() {}

    public static String of(Written value) {
        StringBuilder text = new StringBuilder();
        add(text, value);
        return text.length() <= LONGEST ? text.toString() : text.substring(0, LONGEST) + "...";
    }

    private static void add(StringBuilder text, Written value) {
        if (text.length() > LONGEST) {
            return;
        }
        Entries<? extends Written> entries = Contents.entries(value);
        if (value instanceof Scalar scalar) {
            text.append(
                    switch (scalar.type()) {
                        case NULL -> "null";
                        case TEXT -> YamlScalars.text(scalar.text());
                        default -> scalar.text();
                    });
        } else if (value instanceof Secret secret) {
            text.append(secret.publicForm());
        } else if (value instanceof Tagged tagged) {
            text.append(tagged.tag());
            if (!(tagged.value() instanceof Scalar scalar && scalar.isNull())) {
                add(text.append(' '), tagged.value());
            }
        } else if (value instanceof Reference reference) {
            text.append("!REF ").append(YamlScalars.quoted(reference.text()));
        } else if (value instanceof LookupMarker marker) {
            text.append(marker.fact() ? "!LOOKUP fact " : "!LOOKUP ").append(marker.field());
        } else if (entries != null) {
            entries(text, entries);
        } else if (Contents.isList(value)) {
            items(text, Contents.items(value));
        }
    }

    private static void entries(StringBuilder text, Entries<? extends Written> entries) {
        text.append('{');
        for (int i = 0; i < entries.size(); i++) {
            text.append(i == 0 ? "" : ", ")
                    .append(YamlScalars.text(entries.key(i)))
                    .append(": ");
            add(text, entries.value(i));
        }
        text.append('}');
    }

    private static void items(StringBuilder text, List<? extends Written> items) {
        text.append('[');
        for (int i = 0; i < items.size(); i++) {
            text.append(i == 0 ? "" : ", ");
            add(text, items.get(i));
        }
        text.append(']');
    }
}
