package dev.suil.cli.testing;

/** Debian packages that several tests need on their hosts. */
public final class Debs {

    /** What the ready modules install, and the clients that test them. */
    public static final String READY = """
            bsdextrautils chrony curl bind9-dnsutils dehydrated fail2ban haproxy libpam-pwquality logrotate mariadb-server
            nftables nginx nmap openssh-client openssh-server pebble postgresql prometheus prometheus-alertmanager
            prometheus-node-exporter python3-systemd redis!bullseye restic socat sudo unattended-upgrades unbound""";

    public static final String PODMAN =
            "aardvark-dns!bullseye busybox-static crun curl iptables netavark!bullseye podman podman-compose!bullseye";

    /** What the pasts of the {@code nodes} script and their clients install. */
    public static final String PASTS = """
            authselect@trixie createrepo-c!bullseye dnf!bullseye gawk libpam-pwquality media-types
            apache2 bind9-dnsutils cron dnsmasq-base e2fsprogs firewalld libnss-extrausers rpm rust-coreutils@trixie
            sudo-rs@trixie rust-coreutils@forky sudo-rs@forky systemd-resolved!bullseye ufw
            needrestart!forky rsyslog!forky systemd-timesyncd""";

    /** What the modules in {@code nodes/roles} and {@code nodes/site} install. */
    public static final String ROLES = """
            auditd fail2ban kmod libpam-passwdqc libpq-dev mariadb-server nginx openssh-client postgresql
            postgresql-contrib python3-systemd""";

    private Debs() {}
}
