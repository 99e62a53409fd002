package dev.suil.internal.types;

import dev.suil.internal.facts.FileState;
import dev.suil.internal.facts.FilesSource;
import dev.suil.internal.facts.Sysctls;
import dev.suil.internal.text.Bundled;
import dev.suil.internal.text.Messages;
import dev.suil.resource.Backup;
import dev.suil.resource.Batch;
import dev.suil.resource.Bytes;
import dev.suil.resource.Change;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import dev.suil.resource.ResourceId;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A kernel setting, for the running kernel and for the next boot.
 *
 * @param path relative to {@code /proc/sys}, such as {@code vm/swappiness}
 * @param value the value, with whitespace collapsed to single spaces; null to stop setting it at boot, which does not
 *     change the running kernel
 * @param file the file read at boot, which can have other settings too
 */
public record SysctlResource(String path, @Nullable String value, String file) implements BuiltInResource {

    /** The default file. Its name sorts after 99-sysctl.conf, which is /etc/sysctl.conf, so its values win. */
    static final String FILE = "/etc/sysctl.d/99-zz-suil.conf";

    /** A setting in the default file. */
    public SysctlResource(String path, @Nullable String value) {
        this(path, value, FILE);
    }

    @Override
    public ResourceId id() {
        return new ResourceId("sysctl", path.indexOf('.') < 0 ? path.replace('/', '.') : path);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>(line().reads());
        reads.add(FilesSource.attributes(oldFile()));
        if (value != null) {
            reads.add(Sysctls.of(path));
        }
        return reads;
    }

    @Override
    public Footprint footprint() {
        Footprint line = Footprint.of(Claim.partOf(file), Claim.path(oldFile()).shared());
        Backup backup = Backup.script(Bundled.script(SysctlResource.class, "sysctl-backup.sh"), path);
        return value == null ? line : line.and(Claim.of(id()).saved(backup));
    }

    @Override
    public List<Need> needs() {
        return value == null
                ? List.of()
                : List.of(Need.of(
                        Sysctls.of(path),
                        Sysctls.Setting::exists,
                        Messages.text("SysctlResource.unknownSetting", id().name())));
    }

    @Override
    public Plan plan(Facts facts, boolean force) {
        Plan setting = setting(facts, force);
        Fact<?, FileState> old = FilesSource.attributes(oldFile());
        if (file.equals(oldFile()) || !facts.has(old) || facts.get(old).type() != FileState.Type.FILE) {
            return setting;
        }
        return new Parts(facts, force)
                .add("", setting)
                .add(oldFile(), FileResource.absent(oldFile()))
                .plan();
    }

    /** The file that suil 0.1 wrote for this setting. If it stayed, the next boot could set the old value. */
    private String oldFile() {
        return "/etc/sysctl.d/99-zz-suil-" + path.replace('/', '.') + ".conf";
    }

    private Plan setting(Facts facts, boolean force) {
        if (!force && isAsDeclared(facts)) {
            return Plan.nothing();
        }
        Plan line = line().plan(facts, force);
        List<Change> changes =
                new ArrayList<>(new Parts(facts, force).add("file", line).plan().changes());
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(line.predicted());
        if (value != null) {
            Sysctls.Setting is = facts.get(Sysctls.of(path));
            boolean open = !is.exists() || is.writable();
            if (open && !is.value().equals(value)) {
                changes.add(new Change.Attribute("value", is.exists() ? is.value() : null, value));
            }
            if (open) {
                predicted.put(Sysctls.of(path), new Sysctls.Setting(true, true, value));
            }
        }
        if (changes.isEmpty() && !force) {
            return Plan.nothing();
        }
        return new Plan(changes, List.of(new Settings(file, List.of(this)).operation()), predicted);
    }

    /** True if the kernel and the file have the value, even if the line in the file is formatted differently. */
    private boolean isAsDeclared(Facts facts) {
        Bytes lines = facts.get(FilesSource.content(file, null)).content();
        if (value == null || lines == null) {
            return false;
        }
        Sysctls.Setting is = facts.get(Sysctls.of(path));
        Pattern ours = Ere.compile("match", match());
        String written = new String(lines.toArray(), StandardCharsets.ISO_8859_1)
                .lines()
                .filter(line -> ours.matcher(line).find())
                .reduce("", (first, last) -> last);
        return is.exists()
                && (!is.writable() || is.value().equals(value))
                && written.replaceFirst("[^=]*=", "")
                        .strip()
                        .replaceAll("\\s+", " ")
                        .equals(TextLines.bytesOf(value));
    }

    private LineResource line() {
        EditedFile edited = new EditedFile(file, true, null, false);
        return new LineResource(edited, value == null ? null : text(), match(), Anchor.END, value == null);
    }

    private String text() {
        return path + " = " + value;
    }

    /** Finds the setting in any form that sysctl accepts, such as {@code -net.ipv4.ip_forward=1}. */
    private String match() {
        return "^[[:space:]]*-?" + path.replaceAll("[./]", "[./]") + "[[:space:]]*=";
    }

    /**
     * Applies consecutive settings for the same file in one operation. If the kernel refuses one of them, the others
     * are still applied.
     */
    private record Settings(String file, List<SysctlResource> settings) implements Batch {

        /** Writes a value to the file only after the kernel has accepted it. */
        private static final String START = FolderScripts.MAKE + """
                status=0
                suil_refused() { echo "$1" >&2; status=1; }
                suil_set() {
                  setting=/proc/sys/$2
                  if [ ! -e "$setting" ]; then
                    suil_refused "$1: the kernel has no such setting: is a module missing?"
                    return
                  fi
                  set -f
                  old=$(set -- $(cat "$setting" 2>/dev/null); printf '%s' "$*")
                  set +f
                  # In a container many settings are the host's.
                  if [ "$old" != "$3" ] && [ -w "$setting" ]; then
                    printf '%s\n' "$3" 2>/dev/null >"$setting" || {
                      suil_refused "$1: the kernel refuses '$3' and keeps '$old'"
                      return
                    }
                    printf '%s %s\n' "$setting" "$old" >>changed
                  fi
                  [ -z "$(tail -c 1 lines)" ] || echo >>lines
                  line=$(grep -n -E -e "$4" lines | tail -n 1 | cut -d : -f 1)
                  if [ -z "$line" ]; then
                    printf '%s = %s\n' "$2" "$3" >>lines
                  else
                    { head -n $((line - 1)) lines; printf '%s = %s\n' "$2" "$3"; tail -n +$((line + 1)) lines; } >edited
                    mv edited lines
                  fi
                }
                suil_unset() {
                  grep -v -E -e "$1" lines >edited || [ $? = 1 ]
                  mv edited lines
                }
                suil_make "$path"
                suil_enter "$path"
                suil_stage
                : >changed
                suil_undo() { while read -r setting old; do printf '%s\n' "$old" >"$setting"; done <changed; }
                was=/dev/null
                if suil_is "../$name"; then
                  suil_pin "$name"
                  [ -f "$was" ] && [ ! -L "$was" ] || suil_fail "$path/$name is not a regular file, so it cannot be edited"
                fi
                cat "$was" >lines
                """;

        private static final String END = """
                if [ "$(cat lines; echo .)" != "$(cat "$was"; echo .)" ]; then
                  mv lines "./new/$name"
                  [ "$was" = /dev/null ] || suil_keep "$was" "./new/$name"
                  suil_place "$name"
                fi
                : >changed
                exit $status
                """;

        @Override
        public Optional<Batch> and(Batch next) {
            return next instanceof Settings other && other.file.equals(file)
                    ? Optional.of(new Settings(
                            file,
                            Stream.concat(settings.stream(), other.settings.stream())
                                    .toList()))
                    : Optional.empty();
        }

        @Override
        public Operation operation() {
            StringBuilder script = new StringBuilder("path=" + Sh.quote(Check.parent(file)) + " name="
                    + Sh.quote(file.substring(file.lastIndexOf('/') + 1)) + "\n" + START);
            for (SysctlResource setting : settings) {
                String value = setting.value;
                script.append(
                                value == null
                                        ? "suil_unset " + Sh.quote(setting.match())
                                        : "suil_set "
                                                + Sh.words(List.of(
                                                        setting.id().name(), setting.path, value, setting.match())))
                        .append('\n');
            }
            String names = settings.stream()
                    .map(setting -> setting.value == null
                            ? Messages.text("SysctlResource.unset", setting.id().name())
                            : Messages.text("SysctlResource.set", setting.id().name(), setting.value))
                    .collect(Collectors.joining(", "));
            return Operation.of(names, script + END).withBatch(this);
        }
    }
}
