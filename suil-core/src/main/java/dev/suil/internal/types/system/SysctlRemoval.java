package dev.suil.internal.types.system;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.lines.TextLines;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Takes a kernel setting out of its file, and gives the kernel the value that it had. */
public record SysctlRemoval(SysctlResource declared) implements Removable {

    /** A container engine may have come to rely on these. */
    private static final Pattern FORWARDING = Pattern.compile(".*/(ip_forward|forwarding|bridge-nf-call-.*)");

    private static final Fact<?, Boolean> CONTAINERS = CommandChecks.holds(
            "containers or virtual machines can run",
            "for one in dockerd podman containerd k3s kubelet lxc-start lxd incus libvirtd systemd-nspawn; do"
                    + " ! command -v $one || exit 0; done; exit 1");

    public static SysctlRemoval of(List<String> arguments) {
        return new SysctlRemoval(
                new SysctlResource(arguments.get(0), arguments.get(1), Check.pathBelowRoot(arguments.get(2))));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(FilesSource.content(declared.file(), null), Sysctls.of(declared.path()));
    }

    @Override
    public Optional<String> note(Facts facts) {
        return Optional.of(declared.written(facts) + "\n"
                + facts.get(Sysctls.of(declared.path())).value());
    }

    @Override
    public boolean exists(Facts facts) {
        return !declared.written(facts).isEmpty();
    }

    public boolean isForwarding() {
        return FORWARDING.matcher(declared.path()).matches();
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        return isForwarding() ? Set.of(CONTAINERS) : Set.of();
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        String found = Objects.requireNonNullElse(past.found(), "\n");
        String line = found.substring(0, found.indexOf('\n'));
        String before = found.substring(line.length() + 1);
        if (!declared.written(facts).equals(TextLines.bytesOf(String.valueOf(declared.value())))) {
            return Verdict.DONE;
        }
        Parts parts = new Parts(facts, false);
        Sysctls.Setting is = facts.get(Sysctls.of(declared.path()));
        boolean returns = is.writable()
                && !before.isEmpty()
                && is.value().equals(declared.value())
                && !before.equals(is.value())
                && !declared.isFinal(is.value());
        boolean needed = returns && isForwarding() && facts.get(CONTAINERS);
        if (returns && !needed) {
            parts.step(
                    true,
                    StepChange.of("value", is.value(), before),
                    Operation.of(
                            Messages.text("SysctlResource.set", declared.id().name(), before),
                            "printf '%s\\n' " + Sh.quote(before) + " >" + Sh.quote("/proc/sys/" + declared.path())
                                    + "\n"),
                    Map.of(Sysctls.of(declared.path()), new Sysctls.Setting(true, true, before)));
        }
        SysctlResource then = new SysctlResource(declared.path(), line.isEmpty() ? null : line, declared.file());
        Work plan = parts.add("file", then.line()).plan();
        return Verdict.remove(
                needed
                        ? plan.withRisk(
                                Message.of("SysctlRemoval.stays", declared.id().name(), is.value()))
                        : plan);
    }

    @Override
    public Footprint footprint() {
        return declared.footprint();
    }
}
