package dev.suil.internal.importing.roles;

import dev.suil.data.Origin;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An item or a handler of a draft, with the task that it comes from. */
final class DraftItem {

    final AnsibleTask task;
    TaskScope scope;
    final Map<String, Object> fields;

    /** What its fields and templates need. */
    final Set<DraftVariable> reads = new LinkedHashSet<>();

    final List<CompiledTexts.Parsed> templates = new ArrayList<>();

    /** The names that it has on the hosts, such as paths. */
    final List<String> subjects = new ArrayList<>();

    /** The names and topics of the handlers that it notifies. */
    final List<String> notified = new ArrayList<>();

    /** Why it is a gap; empty if it is none. */
    final String reason;

    DraftItem(AnsibleTask task, TaskScope scope, Map<String, Object> fields, String reason) {
        this.task = task;
        this.scope = scope;
        this.fields = fields;
        this.reason = reason;
    }

    /** Identifies a task in each draft. */
    static List<Origin> key(AnsibleTask task, TaskScope scope) {
        return Plain.concat(scope.includes(), List.of(task.place()));
    }

    List<Origin> key() {
        return key(task, scope);
    }

    boolean isGap() {
        return !reason.isEmpty();
    }

    String type() {
        return fields.keySet().iterator().next();
    }

    /** Also what its conditions and loops need. */
    List<DraftVariable> allReads() {
        return Plain.concat(Clause.reads(scope.clauses()), reads);
    }

    void reject(String why) {
        scope.play().draft.reject(this, why);
    }
}
