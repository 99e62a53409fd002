package dev.suil.internal.types.system;

import static dev.suil.internal.types.Fixtures.file;
import static dev.suil.internal.types.Fixtures.regular;
import static dev.suil.internal.types.Fixtures.with;

import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.resource.Fact;
import dev.suil.resource.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import org.jspecify.annotations.Nullable;

final class SysctlCases implements TypeCases {

    private static final String LOAD = "/etc/modules-load.d/suil-nf_conntrack.conf";

    private static Map<Fact<?, ?>, Object> withoutModuleFile(boolean loaded) {
        Map<Fact<?, ?>, Object> facts =
                new HashMap<>(file("/etc/x", regular(0644, "net.netfilter.nf_conntrack_max=9\n")));
        facts.put(
                Sysctls.of("net/netfilter/nf_conntrack_max"),
                loaded ? new Sysctls.Setting(true, true, "9") : Sysctls.Setting.ABSENT);
        facts.put(new KernelModule("nf_conntrack").canLoad(), !loaded);
        facts.putAll(file(LOAD, FileState.ABSENT));
        facts.putAll(file(
                "/etc/modules-load.d", Attributes.ANY.predict(FileState.Type.DIRECTORY, FileState.ABSENT, "0755")));
        return facts;
    }

    @Override
    public List<Good> good() {
        return List.of(
                new Good(
                        "sysctl",
                        List.of(
                                "net.ipv4.tcp_rmem",
                                "net/ipv4/conf/eth0.1/forwarding",
                                "net.ipv4.conf.eth0/2.forwarding"),
                        Map.of("value", "1\t2  3"),
                        List.of(
                                new SysctlResource("net/ipv4/tcp_rmem", "1 2 3", "/etc/sysctl.d/99-zz-suil.conf"),
                                new SysctlResource(
                                        "net/ipv4/conf/eth0.1/forwarding", "1 2 3", "/etc/sysctl.d/99-zz-suil.conf"),
                                new SysctlResource(
                                        "net/ipv4/conf/eth0.2/forwarding", "1 2 3", "/etc/sysctl.d/99-zz-suil.conf"))),
                new Good(
                        "sysctl",
                        List.of("vm.swappiness"),
                        Map.of("absent", "true", "file", "/etc/sysctl.conf"),
                        List.of(new SysctlResource("vm/swappiness", null, "/etc/sysctl.conf"))));
    }

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("sysctl", "vm.swappiness", Map.of(), "needs a value"),
                new Bad("sysctl", "../etc/passwd", Map.of("value", "1"), "is not a valid setting name"));
    }

    @Override
    public List<Case> plans() {
        return List.of(
                new Case(
                        "kernel setting that only a reboot can change",
                        new SysctlResource("kernel/unprivileged_bpf_disabled", "2", "/etc/x"),
                        with(
                                file("/etc/x", regular(0644, "")),
                                Sysctls.of("kernel/unprivileged_bpf_disabled"),
                                new Sysctls.Setting(true, true, "1")),
                        List.of("file content:  -> kernel/unprivileged_bpf_disabled = 2\n"),
                        List.of("edit /etc/x")),
                new Case(
                        "kernel setting of a module",
                        new SysctlResource("net/netfilter/nf_conntrack_max", "9", "/etc/x"),
                        withoutModuleFile(true),
                        List.of(
                                LOAD + " type: absent -> file",
                                LOAD + " mode: null -> 0644",
                                LOAD + " content: null -> nf_conntrack\n"),
                        List.of("write " + LOAD)),
                new Case(
                        "kernel setting of a module that is not loaded",
                        new SysctlResource("net/netfilter/nf_conntrack_max", "9", "/etc/x"),
                        withoutModuleFile(false),
                        List.of(
                                "nf_conntrack: not loaded -> loaded",
                                "file content: net.netfilter.nf_conntrack_max=9\n -> net/netfilter/nf_conntrack_max = 9\n",
                                "value: null -> 9",
                                LOAD + " type: absent -> file",
                                LOAD + " mode: null -> 0644",
                                LOAD + " content: null -> nf_conntrack\n"),
                        List.of(
                                "load the kernel module nf_conntrack",
                                "set net.netfilter.nf_conntrack_max to 9",
                                "write " + LOAD)),
                new Case(
                        "kernel setting in a file with others",
                        new SysctlResource("vm/swappiness", "10", "/etc/x"),
                        with(
                                file("/etc/x", regular(0440, "-vm.swappiness=60\nvm.dirty_ratio=5\n")),
                                Sysctls.of("vm/swappiness"),
                                new Sysctls.Setting(true, true, "60")),
                        List.of(
                                "file content: -vm.swappiness=60\nvm.dirty_ratio=5\n ->"
                                        + " vm/swappiness = 10\nvm.dirty_ratio=5\n",
                                "value: 60 -> 10"),
                        List.of("set vm.swappiness to 10")),
                new Case(
                        "kernel setting that is written in another way",
                        new SysctlResource("vm/swappiness", "10", "/etc/x"),
                        with(
                                file("/etc/x", regular(0440, "vm.swappiness=60\nvm.swappiness=10\n")),
                                Sysctls.of("vm/swappiness"),
                                new Sysctls.Setting(true, true, "10")),
                        List.of(),
                        List.of()));
    }

    @Override
    public List<Sample<?, ?>> samples() {
        return List.of(new Sample<>(
                Sysctls.INSTANCE,
                List.of("vm/swappiness", "net/ipv4/tcp_rmem", "kernel/hostname", "no/such"),
                "open 60\nopen 4096 131072 6291456\nfixed \nabsent\n",
                Map.of(
                        "vm/swappiness",
                        new Sysctls.Setting(true, true, "60"),
                        "net/ipv4/tcp_rmem",
                        new Sysctls.Setting(true, true, "4096 131072 6291456"),
                        "kernel/hostname",
                        new Sysctls.Setting(true, false, ""),
                        "no/such",
                        Sysctls.Setting.ABSENT)));
    }

    @Override
    public List<Mistake> mistakes() {
        return List.of(new Mistake(
                new SysctlResource("vm/nosuch", "1", "/etc/sysctl.d/99-zz-suil.conf"),
                "the kernel has no setting vm.nosuch",
                null));
    }

    @Override
    public @Nullable Object answer(Fact<?, ?> fact) {
        if (fact.source() instanceof Sysctls) {
            return Sysctls.Setting.ABSENT;
        }
        return fact.source() instanceof SysctlFiles ? SysctlFiles.Values.NONE : null;
    }

    @Override
    public List<Resource> resources() {
        return List.of(
                new SysctlResource("vm/swappiness", "10", "/etc/sysctl.d/99-zz-suil.conf"),
                new SysctlResource("vm/swappiness", null, "/etc/sysctl.d/99-zz-suil.conf"));
    }

    @Override
    public @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        if (fact.source() instanceof Sysctls) {
            return Arbitraries.of(
                    Sysctls.Setting.ABSENT,
                    new Sysctls.Setting(true, true, "10"),
                    new Sysctls.Setting(true, true, "60"),
                    new Sysctls.Setting(true, false, "60"));
        }
        return fact.source() instanceof SysctlFiles ? Arbitraries.just(SysctlFiles.Values.NONE) : null;
    }
}
