package dev.suil.internal.support.problem;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.suil.SuilException;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The format of the files that suil stores: host state, run records, facts and saved plans. A file without a number has
 * format 0 or 1. {@code docs/reference/records.md} describes them.
 *
 * @param format the number of the format; 1 if the file does not state it
 * @param suil the version that wrote the file; null if the file does not state it
 */
public record StoredFormat(long format, @Nullable String suil) {

    /** Raise this number if a release changes any stored file, and convert the older format in the reader of that file. */
    public static final int NUMBER = 3;

    /** A constant, so that no run has to read a resource. A test compares it with the version of the build. */
    public static final String VERSION = "0.8.0";

    public static final StoredFormat CURRENT = new StoredFormat(NUMBER, VERSION);

    /** Makes parsers for stored files. Jackson would refuse to read a name or a string as long as it writes them. */
    public static JsonFactory json() {
        StreamReadConstraints.Builder limits = StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE);
        try {
            limits = limits.maxNameLength(Integer.MAX_VALUE);
        } catch (NoSuchMethodError e) {
            // An application can bring Jackson 2.15, which has no limit for names.
        }
        return new JsonFactory().setStreamReadConstraints(limits.build());
    }

    /** Reads the format of a JSON object. Its other keys can have any shape. */
    public static StoredFormat of(byte[] json) {
        long format = 1;
        @Nullable String suil = null;
        try (JsonParser parser = json().createParser(json)) {
            parser.nextToken();
            for (String key = parser.nextFieldName(); key != null; key = parser.nextFieldName()) {
                parser.nextToken();
                if (key.equals("format")) {
                    format = parser.getValueAsLong(1);
                } else if (key.equals("suil")) {
                    suil = parser.getValueAsString();
                }
                if (format > 1 && suil != null) {
                    break;
                }
                parser.skipChildren();
            }
        } catch (IOException e) {
            // The code that reads the content reports the damage.
        }
        return new StoredFormat(format, suil);
    }

    public boolean isNewer() {
        return format > NUMBER;
    }

    public boolean isOlder() {
        return format < NUMBER;
    }

    /** Names the version that wrote the file. That text may come from a host, so it is checked first. */
    public String writer() {
        return suil != null && suil.matches("[\\w.+-]{1,40}")
                ? "suil " + suil
                : Messages.text("StoredFormat.unknownVersion");
    }

    /** @throws SuilException if this format is newer than the one that suil writes */
    public void check(String file) {
        if (isNewer()) {
            throw new SuilException(List.of(refusal(file)));
        }
    }

    /** The problem for a file in a newer format. */
    public Problem refusal(String file) {
        return Problem.of(
                        ProblemCode.FORMAT_NEWER,
                        null,
                        Messages.text("StoredFormat.newer", file, format, writer(), VERSION, NUMBER))
                .withHint(Messages.text("StoredFormat.newerHint"));
    }
}
