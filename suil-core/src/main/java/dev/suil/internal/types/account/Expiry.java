package dev.suil.internal.types.account;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.account.ShadowSource.Days;
import dev.suil.internal.types.account.ShadowSource.Entry;
import dev.suil.internal.types.account.ShadowSource.Password;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A user's expiry and password lock settings.
 *
 * @param locked whether the password is locked; null to leave that unchanged
 * @param days the fields of {@code /etc/shadow} to set, as in {@link Entry}
 */
public record Expiry(@Nullable Boolean locked, Map<Days, Long> days) {

    /** Leaves everything unchanged. */
    static final Expiry UNCHANGED = new Expiry(null, Map.of());

    public Expiry {
        days = Map.copyOf(days);
    }

    private boolean isUnchanged() {
        return locked == null && days.isEmpty();
    }

    Set<Fact<?, ?>> reads(String user) {
        return isUnchanged() ? Set.of() : Set.of(ShadowSource.of(user));
    }

    Work plan(String user, Facts facts, boolean force) {
        if (isUnchanged()) {
            return Work.nothing();
        }
        Entry is = facts.get(ShadowSource.of(user));
        List<StepChange> changes = new ArrayList<>(changes(is));
        List<Operation> operations = new ArrayList<>();
        if (!changes.isEmpty() || force && !days.isEmpty()) {
            operations.add(Operation.of(Messages.text("Expiry.set", user), chage(user)));
        }
        Password password = is.password();
        if (locked != null) {
            boolean differs = password == (locked ? Password.OPEN : Password.LOCKED);
            if (differs) {
                changes.add(StepChange.of("password_lock", Boolean.toString(!locked), locked.toString()));
                password = locked ? Password.LOCKED : Password.OPEN;
            }
            if (differs || force) {
                operations.add(Operation.of(
                        locked ? Messages.text("Expiry.lock", user) : Messages.text("Expiry.unlock", user),
                        lock(user, locked)));
            }
        }
        Map<Days, Long> then = new HashMap<>(is.days());
        then.putAll(days);
        return operations.isEmpty()
                ? Work.nothing()
                : new Work(changes, operations, Map.of(ShadowSource.of(user), new Entry(password, then)));
    }

    private List<StepChange> changes(Entry is) {
        List<StepChange> changes = new ArrayList<>();
        for (Days field : Days.values()) {
            Long wanted = days.get(field);
            Long now = is.days().get(field);
            if (wanted != null && !wanted.equals(now)) {
                changes.add(StepChange.of(field.key(), now == null ? null : shown(field, now), shown(field, wanted)));
            }
        }
        return changes;
    }

    static String shown(Days field, long number) {
        return number < 0
                ? "never"
                : field == Days.EXPIRES ? LocalDate.ofEpochDay(number).toString() : Long.toString(number);
    }

    private String chage(String user) {
        List<String> words = new ArrayList<>(List.of("chage"));
        for (Days field : Days.values()) {
            if (days.containsKey(field)) {
                words.add(field.option());
                words.add(String.valueOf(days.get(field)));
            }
        }
        words.addAll(List.of("--", user));
        return Sh.words(words) + "\n";
    }

    private static String lock(String user, boolean locked) {
        String usermod = "usermod " + (locked ? "-L" : "-U") + " -- " + Sh.quote(user) + "\n";
        // On RPM systems, passwd locks a password with two exclamation marks, and usermod removes one at a time.
        return locked ? usermod : usermod + usermod;
    }
}
