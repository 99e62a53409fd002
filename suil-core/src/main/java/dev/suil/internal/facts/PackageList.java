package dev.suil.internal.facts;

import dev.suil.resource.Fact;
import dev.suil.resource.FactSource;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Packages from a package manager other than apt. One listing covers all packages. The version that would be installed
 * comes from the manager's index on the node, which is not updated first.
 *
 * @param name the name of this source, such as {@code package.dnf}
 * @param installed a script that prints {@code is NAME VERSION} and {@code provides NAME PROVIDER}, separated by tabs,
 *     for each installed package, or at least for those in {@code $names}
 * @param candidates a script that prints {@code candidate NAME VERSION} for each installed package in {@code $names}
 *     that has a newer version, or for all of them if {@code $names} is empty; it prints nothing if there is no index
 */
public record PackageList(String name, String installed, String candidates)
        implements FactSource<PackageKey, PackageStatus> {

    /** Installed packages come from rpm, and newer versions from the dnf cache, or the yum cache on older systems. */
    public static final PackageList DNF = new PackageList("package.dnf", Scripts.RPM, """
            dnf=$(command -v dnf || command -v yum) || exit 0
            { "$dnf" -q -C check-update $names 2>/dev/null || :; } | awk '
              /^Obsoleting/ { exit }
              { for (i = 1; i <= NF; i++) word[n++] = $i }
              END {
                for (i = 0; i + 2 < n; i += 3) {
                  name = word[i]; sub(/\\.[^.]*$/, "", name); sub(/^[0-9]+:/, "", word[i + 1])
                  print "candidate\\t" name "\\t" word[i + 1]
                }
              }'
            """);

    public static final PackageList ZYPPER = new PackageList("package.zypper", Scripts.RPM, """
            { zypper --quiet --non-interactive --no-refresh list-updates 2>/dev/null || :; } | awk -F '|' '
              NF >= 6 && $1 ~ /^v/ {
                for (i = 3; i <= 5; i++) gsub(/ /, "", $i)
                sub(/^[0-9]+:/, "", $5)
                print "candidate\\t" $3 "\\t" $5
              }'
            """);

    public static final PackageList APK = new PackageList("package.apk", """
            awk '
              /^P:/ { name = substr($0, 3) }
              /^V:/ { print "is\\t" name "\\t" substr($0, 3) }
              /^p:/ {
                n = split(substr($0, 3), given, " ")
                for (i = 1; i <= n; i++) { sub(/=.*/, "", given[i]); print "provides\\t" given[i] "\\t" name }
              }' /lib/apk/db/installed || exit 1
            """, """
            apk version -l '<' $names 2>/dev/null | awk '
              $2 == "<" { name = $1; sub(/-[^-]*-r[0-9]+$/, "", name); print "candidate\\t" name "\\t" $3 }'
            """);

    public static final PackageList PACMAN = new PackageList("package.pacman", """
            pacman -Q | awk 'NF == 2 { print "is\\t" $1 "\\t" $2 }'
            missing=$(pacman -T $names 2>/dev/null | tr '\\n' ' ')
            for name in $names; do
              case " $missing " in
                *" $name "*) ;;
                *) printf 'provides\\t%s\\tanother\\n' "$name";;
              esac
            done
            """, """
            { pacman -Qu $names 2>/dev/null || :; } | awk '$3 == "->" { print "candidate\\t" $1 "\\t" $4 }'
            """);

    private static final class Scripts {
        static final String RPM = """
                rpm -qa --qf 'is\\t%{NAME}\\t%{VERSION}-%{RELEASE}\\nis\\t%{NAME}.%{ARCH}\\t%{VERSION}-%{RELEASE}\\n[provides\\t%{PROVIDENAME}\\t%{=NAME}\\n]' |
                awk -F '\\t' -v names="$names" '
                  BEGIN { n = split(names, list, " "); for (i = 1; i <= n; i++) want[list[i]] = 1 }
                  $2 in want'
                """;
    }

    /** The fact for a package. {@code candidate} adds the version that would be installed. */
    public Fact<PackageKey, PackageStatus> of(String name, boolean candidate) {
        return new Fact<>(this, new PackageKey(name, candidate));
    }

    @Override
    public String script(List<PackageKey> keys) {
        String newer = keys.stream()
                .filter(PackageKey::candidate)
                .map(PackageKey::name)
                .collect(Collectors.joining(" "));
        return "LC_ALL=C; export LC_ALL\nnames='"
                + keys.stream().map(PackageKey::name).distinct().collect(Collectors.joining(" "))
                + "'\n" + installed
                + (newer.isEmpty() ? "" : "names='" + newer + "'\n" + candidates)
                + "echo end\n";
    }

    @Override
    public Map<PackageKey, PackageStatus> parse(byte[] output, List<PackageKey> keys) {
        Lines lines = Lines.read(name(), output);
        Map<PackageKey, PackageStatus> packages = new LinkedHashMap<>();
        for (PackageKey key : keys) {
            String version = lines.versions().get(key.name());
            String provider = version == null ? lines.providers().get(key.name()) : null;
            String newer = lines.candidates().getOrDefault(key.name(), version);
            packages.put(key, new PackageStatus(version != null, version, provider, key.candidate() ? newer : null));
        }
        return packages;
    }

    @Override
    public Object shown(PackageStatus value) {
        return value.shown();
    }

    /** The output of the scripts, by package name. */
    private record Lines(Map<String, String> versions, Map<String, String> providers, Map<String, String> candidates) {

        static Lines read(String source, byte[] output) {
            AnswerReader answer = new AnswerReader(source, output, StandardCharsets.UTF_8);
            Lines lines = new Lines(new HashMap<>(), new HashMap<>(), new HashMap<>());
            for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
                String[] part = line.split("\t", -1);
                if (part.length != 3) {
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

        @Override
        public String name() {
            return list.name + "-upgrades";
        }

        @Override
        public String script(List<String> keys) {
            return "LC_ALL=C; export LC_ALL\nnames=\nnewer=$(\n" + list.candidates + """
                    )
                    if [ -n "$newer" ]; then
                    printf '%s\\n' "$newer"
                    names=$(printf '%s\\n' "$newer" | cut -f 2 | tr '\\n' ' ')
                    """ + list.installed
                    + "fi\necho end\n";
        }

        @Override
        public Map<String, PackageUpgrades> parse(byte[] output, List<String> keys) {
            Lines lines = Lines.read(name(), output);
            Map<String, PackageUpgrades.Step> steps = new HashMap<>();
            lines.candidates()
                    .forEach((name, newest) -> steps.put(
                            name, new PackageUpgrades.Step(lines.versions().get(name), newest)));
            PackageUpgrades upgrades = new PackageUpgrades(steps, true);
            return keys.stream().collect(Collectors.toMap(key -> key, key -> upgrades));
        }

        @Override
        public Object shown(PackageUpgrades value) {
            return value.shown();
        }
    }
}
