package dev.suil.cli.laws;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The files of a workspace, as a value.
 *
 * @param files the text of each file, by its path in the workspace
 */
public record WorkspaceText(SortedMap<String, String> files) {

    public WorkspaceText {
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
    }

    /** Reads {@code src/test/resources/laws/NAME.txt}, in which a line {@code === PATH} starts each file. */
    public static WorkspaceText named(String name) throws IOException {
        SortedMap<String, String> files = new TreeMap<>();
        String all = Files.readString(Path.of("src/test/resources/laws", name + ".txt"));
        for (String part : all.split("(?m)^=== ", -1)) {
            if (!part.isEmpty()) {
                int end = part.indexOf('\n');
                files.put(part.substring(0, end), part.substring(end + 1));
            }
        }
        return new WorkspaceText(files);
    }

    public String text(String path) {
        return Objects.requireNonNull(files.get(path), path);
    }

    public WorkspaceText with(String path, String text) {
        SortedMap<String, String> changed = new TreeMap<>(files);
        changed.put(path, text);
        return new WorkspaceText(changed);
    }

    /** Replaces a string in one file, which must contain it. */
    public WorkspaceText edited(String path, String before, String after) {
        if (!text(path).contains(before)) {
            throw new IllegalArgumentException(path + " does not contain " + before);
        }
        return with(path, text(path).replace(before, after));
    }

    /** Renames a file or a folder. */
    public WorkspaceText moved(String from, String to) {
        SortedMap<String, String> changed = new TreeMap<>();
        files.forEach((path, text) ->
                changed.put((path + "/").startsWith(from + "/") ? to + path.substring(from.length()) : path, text));
        return new WorkspaceText(changed);
    }
}
