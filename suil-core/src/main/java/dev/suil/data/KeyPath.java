package dev.suil.data;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A dotted path of mapping keys, such as {@code nginx.sites."a.b".port}. Keys that are empty or contain a dot or a
 * quote are quoted. A path that reads a value can contain list indexes; paths in problem reports omit them.
 */
public record KeyPath(List<String> segments) implements Serializable {

    /** The empty path, which means all data. */
    public static final KeyPath ROOT = new KeyPath(List.of());

    public KeyPath {
        segments = List.copyOf(segments);
    }

    public static KeyPath of(String... segments) {
        return new KeyPath(List.of(segments));
    }

    /** Returns this path with {@code key} appended. */
    public KeyPath child(String key) {
        List<String> longer = new ArrayList<>(segments.size() + 1);
        longer.addAll(segments);
        longer.add(key);
        return new KeyPath(longer);
    }

    /** This path followed by {@code rest}. Null adds nothing. */
    public KeyPath join(@Nullable KeyPath rest) {
        List<String> longer = new ArrayList<>(segments);
        longer.addAll(rest == null ? List.of() : rest.segments);
        return new KeyPath(longer);
    }

    public boolean isRoot() {
        return segments.isEmpty();
    }

    /** Whether this path is {@code other}, or the path of a value that contains {@code other}. */
    public boolean isPrefixOf(KeyPath other) {
        return other.segments.size() >= segments.size()
                && other.segments.subList(0, segments.size()).equals(segments);
    }

    /** Parses a dotted path; empty if {@code text} is not valid, for example because of an empty segment. */
    public static Optional<KeyPath> parse(String text) {
        List<String> segments = new ArrayList<>();
        int at = 0;
        while (true) {
            StringBuilder segment = new StringBuilder();
            if (at < text.length() && text.charAt(at) == '"') {
                at++;
                while (at < text.length() && text.charAt(at) != '"') {
                    if (text.charAt(at) == '\\' && at + 1 < text.length()) {
                        at++;
                    }
                    segment.append(text.charAt(at++));
                }
                if (at >= text.length()) {
                    return Optional.empty();
                }
                at++;
            } else {
                while (at < text.length() && text.charAt(at) != '.') {
                    segment.append(text.charAt(at++));
                }
                if (segment.isEmpty()) {
                    return Optional.empty();
                }
            }
            segments.add(segment.toString());
            if (at == text.length()) {
                return Optional.of(new KeyPath(segments));
            }
            if (text.charAt(at) != '.') {
                return Optional.empty();
            }
            at++;
        }
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (String segment : segments) {
            if (!text.isEmpty()) {
                text.append('.');
            }
            if (segment.isEmpty() || segment.indexOf('.') >= 0 || segment.indexOf('"') >= 0) {
                text.append('"')
                        .append(segment.replace("\\", "\\\\").replace("\"", "\\\""))
                        .append('"');
            } else {
                text.append(segment);
            }
        }
        return text.toString();
    }
}
