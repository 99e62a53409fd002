package dev.suil.internal.types.paths;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The mount points at or under a path. They must not be entered when a directory is changed or removed. */
public final class MountPoints extends BuiltInSource<String, List<String>> {

    public static final MountPoints INSTANCE = new MountPoints();

    private MountPoints() {
        super("mount points");
    }

    /** The fact for the mount points at or under {@code path}. */
    public static Fact<String, List<String>> in(String path) {
        return new Fact<>(INSTANCE, path);
    }

    @Override
    public String script(List<String> keys) {
        return "set -- " + Sh.words(keys.stream().map(Mounts::field).toList()) + "\n"
                + Bundled.script(MountPoints.class, "mount-points.sh");
    }

    @Override
    public Map<String, List<String>> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        Map<String, List<String>> points = new LinkedHashMap<>();
        for (String key : keys) {
            List<String> found = new ArrayList<>();
            for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
                if (!line.startsWith("at ")) {
                    throw answer.wrong();
                }
                found.add(Mounts.text(line.substring(3)));
            }
            points.put(key, List.copyOf(found));
        }
        answer.end();
        return points;
    }
}
