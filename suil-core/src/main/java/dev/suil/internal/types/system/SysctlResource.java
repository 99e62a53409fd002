package dev.suil.internal.types.system;

import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.edit.Anchor;
import dev.suil.internal.types.edit.EditedFile;
import dev.suil.internal.types.edit.Ere;
import dev.suil.internal.types.edit.LineResource;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.internal.types.lines.TextLines;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.write.Batch;
import dev.suil.internal.types.write.FolderScripts;
import dev.suil.resource.Backup;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceId;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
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
public record SysctlResource(String path, @Nullable String value, String file)
        implements ExplainsSteps, UnreadableFields.Source, Warns {

    /** The default file. Its name sorts after 99-sysctl.conf, which is /etc/sysctl.conf, so its values win. */
    static final String FILE = "/etc/sysctl.d/99-zz-suil.conf";

    /** The values that the kernel keeps until the next boot, once they are set. */
    private static final Map<String, String> FINAL = Map.of(
            "kernel/unprivileged_bpf_disabled", "1",
            "kernel/modules_disabled", "1",
            "kernel/kexec_load_disabled", "1",
            "kernel/yama/ptrace_scope", "3");

    @Override
    public ResourceId id() {
        return new ResourceId("sysctl", path.indexOf('.') < 0 ? path.replace('/', '.') : path);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>(line().reads());

        if (value != null) {
            reads.add(Sysctls.of(path));
            reads.add(SysctlFiles.ALL);
        }
        module().ifPresent(module -> reads.addAll(module.reads()));
        return reads;
    }

    @Override
    public Optional<UnreadableFields> unreadableFields() {
        return Optional.of(UnreadableFields.atCreation(Message.join())
                        .missing(Message.of("SysctlResource.oldFile"), "file", file))
                .filter(any -> value != null);
    }

    @Override
    public Footprint footprint() {
        Removal ofFile = value == null ? Removal.NONE : FileRemoval.stated(file, FileRemoval.Part.ATTRIBUTES, null);
        Footprint line = Footprint.of(Claim.partOf(file).removed(ofFile));
        Footprint files = module().map(
                        module -> line.and(module.file().footprint().shared()))
                .orElse(line);
        Backup backup = Backup.script(Bundled.script(SysctlResource.class, "sysctl-backup.sh"), path);
        return files.and(
                value == null
                        ? Claim.thing(id().type(), id().name(), Removal.CLEARED)
                        : Claim.of(id()).saved(backup).removed(Removal.of("sysctl", path, value, file)));
    }

    @Override
    public List<Need> needs() {
        if (value == null) {
            return List.of();
        }
        Need exists = Need.of(
                Sysctls.of(path), Sysctls.Setting::exists, Messages.text("SysctlResource.unknownSetting", id().name()));
        return List.of(module().map(module -> new Need(
                        Set.of(Sysctls.of(path), module.canLoad()),
                        facts -> exists.isMet().test(facts) || facts.get(module.canLoad()),
                        exists.missing(),
                        module.canLoad()::equals))
                .orElse(exists));
    }

    @Override
    public List<String> warnings(Facts facts) {
        if (value == null || !facts.has(SysctlFiles.ALL)) {
            return List.of();
        }
        List<String> warnings = new ArrayList<>();
        if (waitsForReboot(facts)) {
            warnings.add(Messages.text(
                    "SysctlResource.needsReboot", facts.get(Sysctls.of(path)).value(), value));
        }
        facts.get(SysctlFiles.ALL).after(file, path).forEach((other, there) -> {
            if (!there.equals(value)) {
                warnings.add(Messages.text("SysctlResource.overridden", other, there));
            }
        });
        return warnings;
    }

    private boolean waitsForReboot(Facts facts) {
        if (value == null) {
            return false;
        }
        Sysctls.Setting is = facts.get(Sysctls.of(path));
        return is.writable()
                && is.value().equals(FINAL.get(path))
                && !is.value().equals(value);
    }

    private Optional<KernelModule> module() {
        return value == null ? Optional.empty() : KernelModule.of(path);
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Parts parts = new Parts(facts, force);
        module().ifPresent(module -> module.loadNow(parts, facts));
        parts.add("", setting(facts, force));
        module().ifPresent(module -> module.loadAtBoot(parts, facts));
        return parts.plan();
    }

    private Work setting(Facts facts, boolean force) {
        if (!force && isAsDeclared(facts)) {
            return Work.nothing();
        }
        Work line = line().work(facts, force);
        if (!line.changes().isEmpty()) {
            refuseIfOverridden(facts);
        }
        if (waitsForReboot(facts)) {
            return new Parts(facts, force).add("file", line).plan();
        }
        List<StepChange> changes =
                new ArrayList<>(new Parts(facts, force).add("file", line).plan().changes());
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(line.predicted());
        if (value != null) {
            Sysctls.Setting is = facts.get(Sysctls.of(path));
            boolean open = !is.exists() || is.writable();
            if (open && !is.value().equals(value)) {
                changes.add(StepChange.of("value", is.exists() ? is.value() : null, value));
            }
            if (open) {
                predicted.put(Sysctls.of(path), new Sysctls.Setting(true, true, value));
            }
        }
        if (changes.isEmpty() && !force) {
            return Work.nothing();
        }
        return new Work(changes, List.of(new Settings(file, List.of(this)).operation()), predicted);
    }

    /** A new value would last only until the next boot. Another {@code file} may be meant to lose, and a declared one may change. */
    private void refuseIfOverridden(Facts facts) {
        if (value == null
                || !file.equals(FILE)
                || !facts.has(SysctlFiles.ALL)
                || written(facts).equals(TextLines.bytesOf(value))) {
            return;
        }
        facts.get(SysctlFiles.ALL).after(file, path).entrySet().stream()
                .filter(other -> other.getKey().contains("/sysctl.d/"))
                .max(Comparator.comparing(other -> other.getKey().replaceFirst(".*/", "")))
                .filter(last -> !last.getValue().equals(value))
                .filter(last ->
                        FilesSource.known(last.getKey(), facts, is -> is).isEmpty())
                .ifPresent(last -> {
                    throw new PlanException(Messages.text("SysctlResource.loses", last.getKey(), last.getValue()));
                });
    }

    /** True if the kernel and the file have the value, even if the line in the file is formatted differently. */
    private boolean isAsDeclared(Facts facts) {
        Bytes lines = facts.get(FilesSource.content(file, null)).content();
        if (value == null || lines == null) {
            return false;
        }
        Sysctls.Setting is = facts.get(Sysctls.of(path));
        return is.exists()
                && (!is.writable() || is.value().equals(value) || waitsForReboot(facts))
                && written(facts).equals(TextLines.bytesOf(value));
    }

    /** The value in the file; empty if it has none. */
    String written(Facts facts) {
        Bytes lines = facts.get(FilesSource.content(file, null)).bytes().orElse(Bytes.of(""));
        Predicate<String> ours = Ere.finding("match", match());
        return new String(lines.toArray(), StandardCharsets.ISO_8859_1)
                .lines()
                .filter(ours)
                .reduce("", (first, last) -> last)
                .replaceFirst("[^=]*=", "")
                .strip()
                .replaceAll("\\s+", " ");
    }

    /** Whether the kernel keeps {@code now} until the next boot. */
    boolean isFinal(String now) {
        return now.equals(FINAL.get(path));
    }

    LineResource line() {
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
                    + Sh.quote(file.substring(file.lastIndexOf('/') + 1)) + "\n" + FolderScripts.MAKE
                    + Bundled.script(SysctlResource.class, "sysctl-start.sh"));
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
            return on(Operation.of(names, script + Bundled.script(SysctlResource.class, "sysctl-end.sh")));
        }
    }

    @Override
    public StepRole role() {
        return StepRole.KERNEL_SETTING;
    }

    @Override
    public boolean isCreatedBy(List<StepChange> changes) {
        return false; // the kernel has the setting, even if no file does
    }

    /** Its line repeats its value. */
    @Override
    public ChangeSummary describe(StepChange change, ChangeSummary usual, List<StepChange> changes) {
        return usual.with(
                ChangeSummary.Trait.GENERATED,
                change.content() != null && changes.stream().anyMatch(other -> other.isOf("value")));
    }
}
