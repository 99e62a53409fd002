package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.resource.Fact;
import dev.suil.resource.FactSource;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the removal of a package would take with it. */
public final class PackageNeeds implements FactSource<String, PackageNeeds.Others> {

    private static final PackageNeeds APT = new PackageNeeds("apt", "debian");
    private static final PackageNeeds RPM = new PackageNeeds("rpm", "redhat");

    private final String tool;
    private final String family;

    private PackageNeeds(String tool, String family) {
        this.tool = tool;
        this.family = family;
    }

    /**
     * @param needing the packages that depend on it
     * @param brought the packages that were installed automatically, and that only it needs; only apt reports them
     * @param files the files with data that would go too
     * @param lost the packages that would go and that no repository has; only apt reports them
     * @param shared the packages that only several of the keys of one read need, each with these keys; only apt reports them
     */
    public record Others(
            List<String> needing,
            List<String> brought,
            List<String> files,
            List<String> lost,
            Map<String, List<String>> shared) {}

    /** Empty if suil cannot tell with this manager. */
    static Optional<Fact<String, Others>> of(PackageManager manager, String name) {
        return Stream.of(APT, RPM)
                .filter(source -> PackageResource.manager(source.family).equals(manager))
                .findFirst()
                .map(source -> new Fact<>(source, name));
    }

    @Override
    public String name() {
        return "package." + tool + "-needs";
    }

    @Override
    public String script(List<String> keys) {
        String functions = tool.equals("apt")
                ? Bundled.script(PackageNeeds.class, "apt-needs.sh")
                : Bundled.script(PackageNeeds.class, "rpm-needs.sh");
        return functions + "for name in " + Sh.words(keys) + "; do suil_needs \"$name\"; done\n"
                + (tool.equals("apt") ? "suil_shared\n" : "") + "echo end\n";
    }

    @Override
    public Map<String, Others> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output);
        Map<String, Others> all = new LinkedHashMap<>();
        Map<String, List<String>> shared = new TreeMap<>();
        for (String key : keys) {
            answer.next("of " + key);
            List<String> lines = new ArrayList<>();
            while (String.valueOf(answer.peek()).matches("(needs|with|holds|lost) .+")) {
                lines.add(answer.next());
            }
            all.put(
                    key,
                    new Others(
                            AnswerReader.marked("needs ", lines),
                            AnswerReader.marked("with ", lines),
                            AnswerReader.marked("holds ", lines),
                            AnswerReader.marked("lost ", lines),
                            shared));
        }
        while (String.valueOf(answer.peek()).matches("shares \\S+ \\S+")) {
            String[] words = answer.next().split(" ", -1);
            shared.computeIfAbsent(words[2], any -> new ArrayList<>()).add(words[1]);
        }
        answer.next("end");
        answer.end();
        return all;
    }

    @Override
    public Object shown(Others value) {
        return value.needing();
    }
}
