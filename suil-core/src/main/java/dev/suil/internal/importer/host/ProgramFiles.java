package dev.suil.internal.importer.host;

import dev.suil.internal.support.data.Glob;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Files under {@code /etc} that must not be copied to another host: programs write them, or they describe this one
 * machine.
 */
final class ProgramFiles {

    /** The kinds of files, each with patterns for their full paths; {@code *} also matches slashes. */
    private static final String PATTERNS = """
            identity of the host: /etc/machine-id /etc/hostid /etc/ssh/ssh_host_* /etc/docker/key.json
            identity of the host: /etc/iscsi/initiatorname.iscsi
            network and disks of the host: /etc/resolv.conf /etc/network/* /etc/netplan/* /etc/systemd/network/*
            network and disks of the host: /etc/NetworkManager/system-connections/* /etc/udev/rules.d/70-persistent-*
            network and disks of the host: /etc/crypttab /etc/mdadm/mdadm.conf /etc/lvm/archive/* /etc/lvm/backup/*
            network and disks of the host: /etc/lvm/devices/* /etc/multipath/* /etc/initramfs-tools/conf.d/resume
            written by programs: /etc/passwd /etc/group /etc/shadow /etc/gshadow /etc/subuid /etc/subgid /etc/*-
            written by programs: /etc/.pwd.lock /etc/.updated /etc/ld.so.cache /etc/mtab /etc/adjtime /etc/blkid.tab
            written by programs: /etc/fake-hwclock.data /etc/random-seed /etc/ssl/certs/ca-certificates.crt
            written by programs: /etc/ssl/certs/java/* /etc/letsencrypt/* /etc/aliases.db /etc/mail/*.db
            written by programs: /etc/postfix/*.db /etc/udev/hwdb.bin /etc/apparmor.d/cache* /etc/audit/audit.rules
            written by programs: /etc/console-setup/cached* /etc/vconsole.conf /etc/cups/*.conf.O /etc/runit/* /etc/kernel-img.conf
            written by programs: /etc/apt/apt.conf.d/00CDMountPoint /etc/apt/apt.conf.d/00trustcdrom
            copies of other files: *~ *.dpkg-* *.ucf-* *.swp *.bak *.old *.orig *.save *.rej
            """;

    private static final List<Kind> KINDS = PATTERNS.lines().map(Kind::of).toList();

    private record Kind(String name, List<String> patterns) {

        static Kind of(String line) {
            String[] parts = line.split(": ", 2);
            return new Kind(parts[0], List.of(parts[1].split(" ")));
        }

        boolean has(String path) {
            return patterns.stream().anyMatch(pattern -> Glob.of(pattern).matches(path));
        }
    }

    private ProgramFiles() {}

    /** Returns the file's kind, or empty if the file can be copied to another host. */
    static Optional<String> kind(String path) {
        return KINDS.stream().filter(kind -> kind.has(path)).map(Kind::name).findFirst();
    }

    /** The patterns for all these files, for a shell {@code case} statement. */
    static String shellPattern() {
        return KINDS.stream().map(Kind::patterns).flatMap(List::stream).collect(Collectors.joining("|"));
    }
}
