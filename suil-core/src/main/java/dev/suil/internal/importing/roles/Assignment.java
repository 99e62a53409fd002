package dev.suil.internal.importing.roles;

import dev.suil.data.Entries;
import dev.suil.data.Value;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A place where a playbook gives a variable a value.
 *
 * @param value {@link Plain} data, a finished {@link DraftVariable}, a {@link Registered} result, or the
 *     {@link GapException} for each use
 * @param written the value in its file, if it may move into the data
 * @param scope that of the task that assigns it; null if it always holds
 */
record Assignment(
        String name,
        Level level,
        Object value,
        @Nullable Value written,
        @Nullable TaskScope scope) {

    /** Ansible's precedence, lowest first. The inventory ranks above the defaults. */
    enum Level {
        DEFAULT,
        PLAY,
        ROLE,
        TASK,
        INCLUDED,
        FACT,
        PARAMETER,
        BUILT_IN
    }

    Assignment(String name, Level level, Object value) {
        this(name, level, value, null, null);
    }

    static List<Assignment> all(Entries<Value> entries, Level level, ProjectFiles files) {
        return IntStream.range(0, entries.size())
                .mapToObj(i ->
                        new Assignment(entries.key(i), level, files.plain(entries.value(i)), entries.value(i), null))
                .toList();
    }

    static List<Assignment> all(Map<String, Object> values, Level level) {
        return values.entrySet().stream()
                .map(one -> new Assignment(one.getKey(), level, one.getValue()))
                .toList();
    }

    static boolean isLocked(Object value) {
        return Plain.strings(value).anyMatch(text -> text.startsWith(ProjectFiles.VAULT));
    }
}
