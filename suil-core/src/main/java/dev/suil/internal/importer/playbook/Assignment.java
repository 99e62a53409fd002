package dev.suil.internal.importer.playbook;

import dev.suil.data.Entries;
import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.internal.module.ModuleScope;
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
 * @param giver who gives the value to the module that reads it
 * @param scope that of the task that assigns it; null if it always holds
 */
record Assignment(
        String name,
        Level level,
        Object value,
        @Nullable Value written,
        Giver giver,
        @Nullable TaskScope scope) {

    enum Giver {
        /** It belongs to the module. */
        NOBODY,
        /** It is data of the play's hosts. */
        PLAY,
        /** It is data of the role that depends on the module's role. */
        DEPENDENT
    }

    Assignment(String name, Level level, Object value, @Nullable Value written, @Nullable TaskScope scope) {
        this(name, level, value, written, Giver.NOBODY, scope);
    }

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

    boolean isGiven() {
        return giver != Giver.NOBODY;
    }

    Assignment givenBy(Giver other) {
        return written == null || isGiven() ? this : new Assignment(name, level, value, written, other, scope);
    }

    /** Where its value is written, if it may move into the data. */
    Origin place() {
        return written == null ? Origin.file("") : written.origin();
    }

    /** Whether the data can hold it as it is. */
    boolean isPlain() {
        return written != null
                && !Expressions.isComputed(value)
                && !isLocked(value)
                && !ModuleScope.RESERVED.contains(name);
    }

    static boolean isLocked(Object value) {
        return Plain.strings(value).anyMatch(text -> text.startsWith(ProjectFiles.VAULT));
    }
}
