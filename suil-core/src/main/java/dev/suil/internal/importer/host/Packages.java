package dev.suil.internal.importer.host;

import dev.suil.internal.support.text.Messages;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Drafts manually installed packages, except those that every installation has or that are specific to this machine.
 */
final class Packages {

    private static final String GROUP = "Packages";

    private static final Set<String> BASE = Set.of("required", "important");
    private static final String STANDARD = "standard";

    /**
     * The installer adds all standard packages or none. If at least this many are present, assume that it added them.
     */
    private static final int ALL_STANDARD = 15;

    /** Any host that suil can connect to already has these packages. */
    private static final Set<String> CONNECTION = Set.of("openssh-server", "sudo");

    /** Packages that an installer chooses for the machine: kernel, boot loader, firmware, disks, keyboard, cloud. */
    private static final Pattern MACHINE =
            Pattern.compile("linux-(image|headers|generic|virtual|cloud).*|grub.*|shim.*|efibootmgr"
                    + "|.*-microcode|firmware-.*|cloud-.*|task(sel.*|-.*)|installation-report|console-setup.*|keyboard-configuration"
                    + "|discover.*|laptop-detect|popularity-contest|os-prober|initramfs-tools.*|qemu-guest-agent|open-vm-tools"
                    + "|lvm2|mdadm|cryptsetup.*|btrfs-progs|xfsprogs|dosfstools|ubuntu-(minimal|standard|server.*)");

    private Packages() {}

    /**
     * Drafts the packages.
     *
     * @param more additional fields for the resource
     * @return the package names
     */
    static Set<String> draft(HostReport report, DpkgRuns runs, Map<String, Object> more, ModuleDraft draft) {
        Set<String> chosen = new TreeSet<>(report.column("manual"));
        boolean allStandard = report.rows("package").stream()
                        .filter(row -> row.get(2).equals(STANDARD) && chosen.contains(row.get(0)))
                        .count()
                >= ALL_STANDARD;
        Map<String, List<String>> dependencies = new HashMap<>();
        Set<String> base = new HashSet<>();
        for (List<String> row : report.rows("package")) {
            if (row.get(1).equals("installed")) {
                String name = plain(row.get(0));
                dependencies.put(name, names(row.get(4)));
                boolean standard = row.get(2).equals(STANDARD) && (allStandard || runs.isInitial(row.get(0)));
                if (standard || BASE.contains(row.get(2)) || row.get(3).equals("yes")) {
                    base.add(name);
                }
            }
        }
        Set<String> always = withDependencies(base, dependencies);
        chosen.removeIf(name -> always.contains(plain(name)) || CONNECTION.contains(name));
        Set<String> held = new TreeSet<>(report.column("held"));
        held.retainAll(dependencies.keySet());
        chosen.addAll(held);
        Set<String> local = report.column("local");
        for (String name : List.copyOf(chosen)) {
            String kind = MACHINE.matcher(name).matches()
                    ? Messages.text("Packages.hardware")
                    : local.contains(name)
                            ? Messages.text("Packages.withoutRepository")
                            : name.matches("[a-z0-9][a-z0-9+.-]+") ? "" : Messages.text("Packages.otherArchitecture");
            if (!kind.isEmpty()) {
                draft.leaveOut(kind, name);
                chosen.remove(name);
            }
        }
        held.retainAll(chosen);
        Set<String> others = new TreeSet<>(chosen);
        others.removeAll(held);
        add(draft, others, more);
        add(draft, held, Map.of("hold", true));
        return chosen;
    }

    private static void add(ModuleDraft draft, Set<String> names, Map<String, Object> more) {
        if (!names.isEmpty()) {
            Map<String, Object> item = new LinkedHashMap<>();
            item.put("package", List.copyOf(names));
            item.putAll(more);
            draft.add(GROUP, item);
        }
    }

    /** The names in a list of dependencies such as {@code libc6 (>= 2.36), awk | mawk:any}. */
    private static List<String> names(String dependencies) {
        List<String> names = new ArrayList<>();
        for (String dependency : dependencies.split("[,|]")) {
            names.add(plain(dependency.strip().replaceFirst("[ (].*", "")));
        }
        return names;
    }

    private static String plain(String name) {
        return name.replaceFirst(":.*", "");
    }

    private static Set<String> withDependencies(Set<String> names, Map<String, List<String>> dependencies) {
        Set<String> all = new HashSet<>(names);
        Deque<String> open = new ArrayDeque<>(names);
        while (!open.isEmpty()) {
            for (String next : dependencies.getOrDefault(open.remove(), List.of())) {
                if (dependencies.containsKey(next) && all.add(next)) {
                    open.add(next);
                }
            }
        }
        return all;
    }
}
