package dev.suil.internal.types.system;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.util.List;

/** Settings of the running kernel, by path under {@code /proc/sys}, such as {@code vm/swappiness}. */
public final class Sysctls extends PerKeySource<String, Sysctls.Setting> {

    public static final Sysctls INSTANCE = new Sysctls();

    private Sysctls() {
        super("sysctl");
    }

    /**
     * A kernel setting.
     *
     * @param writable true if it can be changed; in a container many settings cannot
     * @param value the value, with a single space in place of any white space
     */
    public record Setting(boolean exists, boolean writable, String value) {

        /** The kernel does not currently have this setting. */
        public static final Setting ABSENT = new Setting(false, false, "");
    }

    /** The fact for the setting at {@code path} under {@code /proc/sys}. */
    public static Fact<String, Setting> of(String path) {
        return new Fact<>(INSTANCE, path);
    }

    @Override
    public String script(List<String> keys) {
        StringBuilder script = new StringBuilder(Bundled.script(Sysctls.class, "sysctls.sh")).append("suil_sysctls");
        keys.forEach(key -> script.append(' ').append(Sh.quote(key)));
        return script.append('\n').toString();
    }

    @Override
    protected Setting read(AnswerReader answer, String key) {
        String line = answer.next();
        int space = line.indexOf(' ');
        String may = space < 0 ? line : line.substring(0, space);
        return switch (may) {
            case "absent" -> Setting.ABSENT;
            case "open", "fixed" -> new Setting(true, may.equals("open"), line.substring(space + 1));
            default -> throw answer.wrong();
        };
    }

    @Override
    public Object shown(Setting setting) {
        return setting.exists() ? setting.value() : "absent";
    }
}
