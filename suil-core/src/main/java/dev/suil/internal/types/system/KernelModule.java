package dev.suil.internal.types.system;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A kernel module that brings settings. They exist only while it is loaded. */
record KernelModule(String name) {

    private static final String FOLDER = "/etc/modules-load.d";

    /** The modules, by the start of their settings' paths. */
    private static final Map<String, String> BY_SETTING = Map.of(
            "net/netfilter/nf_conntrack_", "nf_conntrack",
            "net/nf_conntrack_", "nf_conntrack",
            "net/bridge/", "br_netfilter",
            "net/ipv4/vs/", "ip_vs",
            "net/mpls/", "mpls_router",
            "net/sctp/", "sctp",
            "sunrpc/", "sunrpc");

    static Optional<KernelModule> of(String setting) {
        return BY_SETTING.entrySet().stream()
                .filter(module -> setting.startsWith(module.getKey()))
                .findFirst()
                .map(module -> new KernelModule(module.getValue()));
    }

    /** The file that loads it at boot. */
    FileResource file() {
        return FileResource.of(FOLDER + "/suil-" + name + ".conf", Bytes.of(name + "\n"), Attributes.ANY);
    }

    /** Whether it is not loaded yet, and the host has it. */
    Fact<CommandCheck, Boolean> canLoad() {
        return CommandChecks.holds("can load " + name, "[ ! -e /sys/module/" + name + " ] && modprobe -n " + name);
    }

    Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = Parts.reads(List.of(folder(), file()));
        reads.add(canLoad());
        return reads;
    }

    private static DirectoryResource folder() {
        return DirectoryResource.of(FOLDER, Attributes.ANY);
    }

    void loadNow(Parts parts, Facts facts) {
        if (facts.get(canLoad())) {
            parts.step(
                    true,
                    StepChange.of(name, "not loaded", "loaded"),
                    Operation.of(Messages.text("KernelModule.load", name), "modprobe " + name + "\n"),
                    Map.of(canLoad(), false));
        }
    }

    void loadAtBoot(Parts parts, Facts facts) {
        if (!facts.get(FilesSource.attributes(FOLDER)).exists()) {
            parts.add(FOLDER, folder());
        }
        parts.add(file().path(), file());
    }
}
