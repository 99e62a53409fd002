package dev.suil.internal.types.system;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Fact;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the host's files say about kernel settings. */
final class SysctlFiles extends BuiltInSource<String, SysctlFiles.Values> {

    static final SysctlFiles INSTANCE = new SysctlFiles();

    static final Fact<String, Values> ALL = new Fact<>(INSTANCE, "all");

    private static final Pattern LINE = Pattern.compile("(/.*?\\.conf):\\s*-?([^=]*)=(.*)", Pattern.DOTALL);

    private SysctlFiles() {
        super("sysctl-files");
    }

    /** @param bySetting the last value in each file, by the setting's name with dots only */
    public record Values(Map<String, Map<String, String>> bySetting) {
        public static final Values NONE = new Values(Map.of());

        /** The values of the setting at {@code path}, by the files that are read after {@code file}. */
        Map<String, String> after(String file, String path) {
            String own = file.equals("/etc/sysctl.conf") ? "99-sysctl.conf" : name(file);
            Map<String, String> later = new TreeMap<>(bySetting.getOrDefault(path.replace('/', '.'), Map.of()));
            // `sysctl --system` reads /etc/sysctl.conf last, and ufw loads its own file when it starts.
            later.keySet()
                    .removeIf(other -> other.equals(file)
                            || other.contains("/sysctl.d/") && name(other).compareTo(own) <= 0);
            return later;
        }

        private static String name(String file) {
            return file.substring(file.lastIndexOf('/') + 1);
        }
    }

    @Override
    public String script(List<String> keys) {
        return Bundled.script(SysctlFiles.class, "sysctl-files.sh");
    }

    @Override
    public Map<String, Values> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output);
        Map<String, Map<String, String>> values = new TreeMap<>();
        for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
            Matcher part = LINE.matcher(line);
            if (!part.matches()) {
                throw answer.wrong();
            }
            values.computeIfAbsent(part.group(2).strip().replace('/', '.'), first -> new TreeMap<>())
                    .put(part.group(1), part.group(3).strip().replaceAll("\\s+", " "));
        }
        answer.end();
        return Map.of(ALL.key(), new Values(values));
    }

    @Override
    public Object shown(Values value) {
        return Map.of("settings", value.bySetting().size());
    }
}
