package dev.suil.internal.types.paths;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The mount points at or under a path. They must not be entered when a directory is changed or removed. */
public final class MountPoints extends PerKeySource<String, List<String>> {

    public static final MountPoints INSTANCE = new MountPoints();

    private MountPoints() {
        super("mount points", StandardCharsets.UTF_8);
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
    protected List<String> read(AnswerReader answer, String key) {
        List<String> found = new ArrayList<>();
        for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
            if (!line.startsWith("at ")) {
                throw answer.wrong();
            }
            found.add(Mounts.text(line.substring(3)));
        }
        return List.copyOf(found);
    }
}
