package dev.suil.internal.types.account;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reads password and account expiry, and whether a password is locked. The password itself never leaves the node. */
public final class ShadowSource extends PerKeySource<String, ShadowSource.Entry> {

    public static final ShadowSource INSTANCE = new ShadowSource();

    private ShadowSource() {
        super("shadow", StandardCharsets.UTF_8);
    }

    /** The state of a password. */
    public enum Password {
        /** There is no password, so it cannot be unlocked. */
        NONE,
        LOCKED,
        OPEN
    }

    /** The fields with a number of days, in file order. */
    public enum Days {
        MIN("password_expire_min", "-m"),
        MAX("password_expire_max", "-M"),
        WARN("password_expire_warn", "-W"),
        INACTIVE("password_expire_account_disable", "-I"),
        EXPIRES("expires", "-E");

        private final String key;
        private final String option;

        Days(String key, String option) {
            this.key = key;
            this.option = option;
        }

        /** The name of the field in a {@code module.yaml}. */
        public String key() {
            return key;
        }

        /** The {@code chage} option that sets the field. */
        public String option() {
            return option;
        }
    }

    /** @param days the number of days for each field; -1 if the field is empty, which means no limit */
    public record Entry(Password password, Map<Days, Long> days) {

        /** No such user. */
        public static final Entry ABSENT = new Entry(Password.NONE, Map.of());

        public Entry {
            days = Map.copyOf(days);
        }
    }

    /** The fact for the user {@code name}. */
    public static Fact<String, Entry> of(String name) {
        return new Fact<>(INSTANCE, name);
    }

    @Override
    public String script(List<String> keys) {
        return "set -- " + Sh.words(keys) + "\n" + Bundled.script(ShadowSource.class, "shadow.sh");
    }

    @Override
    protected Entry read(AnswerReader answer, String key) {
        String line = answer.matching("absent|(none|locked|open)(:(-?[0-9]{1,9})?){5}");
        return line.equals("absent") ? Entry.ABSENT : entry(line.split(":", -1));
    }

    private static Entry entry(String[] part) {
        Map<Days, Long> days = new EnumMap<>(Days.class);
        for (Days field : Days.values()) {
            String number = part[field.ordinal() + 1];
            days.put(field, number.isEmpty() ? -1 : Long.parseLong(number));
        }
        return new Entry(Password.valueOf(part[0].toUpperCase(Locale.ROOT)), days);
    }

    @Override
    public Object shown(Entry entry) {
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("locked", entry.password() == Password.LOCKED);
        for (Days field : Days.values()) {
            if (entry.days().containsKey(field)) {
                shown.put(field.name().toLowerCase(Locale.ROOT), entry.days().get(field));
            }
        }
        return shown;
    }

    @Override
    public List<AccessChange> access(String name, Entry before, Entry after) {
        return AccountAccess.between(name, before, after);
    }
}
