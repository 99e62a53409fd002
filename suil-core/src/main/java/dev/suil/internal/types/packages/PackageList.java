package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.resource.FactSource;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Packages from a package manager other than apt. One listing covers all packages. The version that would be installed
 * comes from the manager's index on the node. Only dnf and yum update it first.
 *
 * @param name the name of this source, such as {@code package.dnf}
 * @param installed a script that prints {@code is NAME VERSION} and {@code provides NAME PROVIDER}, separated by tabs,
 *     for each installed package, or at least for those in {@code $names}
 * @param candidates a script that prints {@code candidate NAME VERSION} for each installed package in {@code $names}
 *     that has a newer version, or for all of them if {@code $names} is empty; it prints {@code unknown} if it cannot tell.
 *     {@code $age} is the maximum age of the index in seconds, or empty
 */
public record PackageList(String name, Supplier<String> installed, Supplier<String> candidates)
        implements FactSource<PackageKey, PackageStatus> {

    private static final Supplier<String> RPM = () -> Bundled.script(PackageList.class, "rpm-installed.sh");

    /** Installed packages come from rpm, and newer versions from dnf, or from yum on older systems. */
    public static final PackageList DNF =
            new PackageList("package.dnf", RPM, () -> Bundled.script(PackageList.class, "dnf-candidates.sh"));

    public static final PackageList ZYPPER =
            new PackageList("package.zypper", RPM, () -> Bundled.script(PackageList.class, "zypper-candidates.sh"));

    public static final PackageList APK = new PackageList(
            "package.apk",
            () -> Bundled.script(PackageList.class, "apk-installed.sh"),
            () -> Bundled.script(PackageList.class, "apk-candidates.sh"));

    public static final PackageList PACMAN = new PackageList(
            "package.pacman",
            () -> Bundled.script(PackageList.class, "pacman-installed.sh"),
            () -> Bundled.script(PackageList.class, "pacman-candidates.sh"));

    @Override
    public String script(List<PackageKey> keys) {
        String newer = keys.stream()
                .filter(PackageKey::candidate)
                .map(PackageKey::name)
                .collect(Collectors.joining(" "));
        String age = maximumAge(keys.stream().flatMap(key -> Stream.ofNullable(key.age())));
        return "LC_ALL=C; export LC_ALL\nnames='"
                + keys.stream().map(PackageKey::name).distinct().collect(Collectors.joining(" "))
                + "'\n" + installed.get()
                + (newer.isEmpty() ? "" : "names='" + newer + "'\n" + age + candidates.get())
                + "echo end\n";
    }

    /** Sets {@code $age} to the strictest limit. */
    private static String maximumAge(Stream<Long> ages) {
        return "age=" + ages.min(Long::compare).map(String::valueOf).orElse("") + "\n";
    }

    @Override
    public Map<PackageKey, PackageStatus> parse(byte[] output, List<PackageKey> keys) {
        Lines lines = Lines.read(name(), output);
        Map<PackageKey, PackageStatus> packages = new LinkedHashMap<>();
        for (PackageKey key : keys) {
            String version = lines.versions().get(key.name());
            String provider = version == null ? lines.providers().get(key.name()) : null;
            String newer = lines.known() ? lines.candidates().getOrDefault(key.name(), version) : PackageStatus.NEWEST;
            packages.put(key, new PackageStatus(version != null, version, provider, key.candidate() ? newer : null));
        }
        return packages;
    }

    @Override
    public Object shown(PackageStatus value) {
        return value.shown();
    }

    /** The output of the scripts, by package name. {@code known} is false if the newer versions could not be read. */
    private record Lines(
            Map<String, String> versions,
            Map<String, String> providers,
            Map<String, String> candidates,
            boolean known) {

        static Lines read(String source, byte[] output) {
            AnswerReader answer = new AnswerReader(source, output, StandardCharsets.UTF_8);
            Lines lines = new Lines(new HashMap<>(), new HashMap<>(), new HashMap<>(), true);
            for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
                String[] part = line.split("\t", -1);
                if (line.equals("unknown")) {
                    lines = new Lines(lines.versions, lines.providers, lines.candidates, false);
                    continue;
                } else if (part.length != 3) {
                    throw answer.wrong();
                }
                // A package can have several installed versions, as kernels do. The last one in the list is the newest.
                switch (part[0]) {
                    case "is" -> lines.versions.put(part[1], part[2]);
                    case "provides" -> lines.providers.put(part[1], part[2]);
                    case "candidate" -> lines.candidates.put(part[1], part[2]);
                    default -> throw answer.wrong();
                }
            }
            answer.end();
            return lines;
        }
    }

    /** The upgrade of all packages, which installs every version that is newer in the node's index. */
    public record Upgrades(PackageList list) implements FactSource<String, PackageUpgrades> {

        /** The key for an index of any age. Every other key is a maximum age in seconds. */
        static final String ALL = "all";

        @Override
        public String name() {
            return list.name + "-upgrades";
        }

        @Override
        public String script(List<String> keys) {
            String age =
                    maximumAge(keys.stream().filter(key -> !key.equals(ALL)).map(Long::valueOf));
            return "LC_ALL=C; export LC_ALL\nnames=\n" + age + "newer=$(\n" + list.candidates.get() + """
                    )
                    if [ -n "$newer" ]; then
                    printf '%s\\n' "$newer"
                    names=$(printf '%s\\n' "$newer" | cut -f 2 | tr '\\n' ' ')
                    """
                    + list.installed.get()
                    + "fi\necho end\n";
        }

        @Override
        public Map<String, PackageUpgrades> parse(byte[] output, List<String> keys) {
            Lines lines = Lines.read(name(), output);
            Map<String, PackageUpgrades.Step> steps = new HashMap<>();
            lines.candidates()
                    .forEach((name, newest) -> steps.put(
                            name, new PackageUpgrades.Step(lines.versions().get(name), newest)));
            PackageUpgrades upgrades = lines.known() ? new PackageUpgrades(steps, true) : PackageUpgrades.UNKNOWN;
            return keys.stream().collect(Collectors.toMap(key -> key, key -> upgrades));
        }

        @Override
        public Object shown(PackageUpgrades value) {
            return value.shown();
        }
    }
}
