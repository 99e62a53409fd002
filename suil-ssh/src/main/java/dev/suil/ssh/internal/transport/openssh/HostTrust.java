package dev.suil.ssh.internal.transport.openssh;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.HostKey;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import dev.suil.ssh.internal.transport.mina.KnownHostsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells one {@code ssh} which host keys to accept. Usually, these are the ones in {@code known_hosts}. A pinned key,
 * and the keys that are known from another login to the same host, replace them.
 */
final class HostTrust {

    private final Hop hop;
    private final @Nullable Hop ordinary;
    private final Path folder;
    private final @Nullable String pin;

    /** The keys that are known from the ordinary login or another port, for a bootstrap login; otherwise none. */
    private final List<KnownHostsFiles.Entry> borrowed;

    /** The key that the host has shown to the bootstrap login, if this login knows no key yet; otherwise null. */
    private final @Nullable HostKey seen;

    /**
     * @param ordinary the node with its ordinary settings, if these are its bootstrap settings; otherwise null
     * @param seen the key that the host has shown on another connection; null for none
     * @param folder for the files that ssh reads
     */
    HostTrust(Hop hop, @Nullable Hop ordinary, @Nullable HostKey seen, Path folder) throws IOException {
        this.hop = hop;
        this.ordinary = ordinary;
        this.folder = folder;
        String own = hop.jump() ? null : hop.deployment().hostKey();
        this.pin = own != null || ordinary == null ? own : ordinary.deployment().hostKey();
        List<KnownHostsFiles.Entry> known = pin != null || ordinary == null ? List.of() : known(ordinary, true);
        this.borrowed = pin == null && ordinary != null && known.isEmpty() ? known(hop, true) : known;
        this.seen = pin == null && seen != null && known(hop, false).isEmpty() ? seen : null;
    }

    private static List<KnownHostsFiles.Entry> known(Hop host, boolean anyPort) throws IOException {
        return KnownHostsFiles.of(host.config().knownHosts(host.deployment()), host.config(), anyPort);
    }

    /** Writes the files that ssh needs, and returns its options. */
    List<String> options() throws IOException {
        if (pin != null) {
            return pin.startsWith("SHA256:") ? only(pin, "") : only(List.of("* " + pin.strip()), "none");
        } else if (seen != null) {
            return only(seen.fingerprint(), seen.type());
        } else if (!borrowed.isEmpty()) {
            return only(
                    borrowed.stream().map(KnownHostsFiles.Entry::forEveryHost).toList(), "none");
        }
        Deployment deployment = hop.deployment();
        List<String> options = new ArrayList<>();
        if (hop.fallback()) {
            options.addAll(builtInRules());
        } else if (deployment.acceptUnknownHosts()) {
            options.add("StrictHostKeyChecking=accept-new");
        } else if (hop.config().values("stricthostkeychecking").contains("ask")) {
            options.add("StrictHostKeyChecking=yes");
        }
        if (!deployment.knownHostsFiles().isEmpty()) {
            String global = String.valueOf(hop.config().text("globalknownhostsfile"));
            List<Path> files = new ArrayList<>(hop.config().knownHosts(deployment));
            files.subList(deployment.knownHostsFiles().size(), files.size())
                    .removeIf(file -> global.contains(file.toString()));
            options.add("UserKnownHostsFile=" + files.stream().map(Hop::quoted).collect(Collectors.joining(" ")));
            if (deployment.acceptUnknownHosts()) {
                KnownHostsFiles.create(files.get(0));
            }
        }
        return options;
    }

    /** Overrides each option with which ssh would accept or save other keys than the built-in client. */
    private List<String> builtInRules() {
        boolean acceptsNew = hop.deployment().acceptUnknownHosts() && canSave();
        List<String> options = new ArrayList<>(List.of(
                "StrictHostKeyChecking=" + (acceptsNew ? "accept-new" : "yes"),
                "UpdateHostKeys=no",
                "VerifyHostKeyDNS=no",
                "NoHostAuthenticationForLocalhost=no"));
        if (hop.config().isOff("stricthostkeychecking")) {
            options.add("CheckHostIP=no");
        }
        return options;
    }

    /** ssh would log in even if it cannot save a new key, and so accept any key each time. */
    private boolean canSave() {
        List<Path> files = hop.config().knownHosts(hop.deployment());
        if (files.isEmpty()) {
            return false;
        }
        try {
            KnownHostsFiles.create(files.get(0));
            return Files.isWritable(files.get(0));
        } catch (IOException e) {
            return false;
        }
    }

    private List<String> only(String fingerprint, String type) throws IOException {
        Path script = Files.writeString(folder.resolve("fingerprint"), Bundled.text(HostTrust.class, "fingerprint.sh"));
        String plain = fingerprint.replaceAll("[^A-Za-z0-9+/:=]", "_");
        List<String> options = only(List.of(), "/bin/sh " + script + " " + plain + " " + shown() + " %f %t %K");
        // the command would get a certificate instead of the key
        List<String> algorithms = hop.config().values("hostkeyalgorithms").stream()
                .flatMap(list -> List.of(list.split(",", -1)).stream())
                .filter(name -> !name.contains("-cert-"))
                .sorted(Comparator.comparing(
                        name -> !name.replaceFirst("^rsa-sha2-.*", "ssh-rsa").equals(type)))
                .toList();
        if (!algorithms.isEmpty()) {
            options.add("HostKeyAlgorithms=" + String.join(",", algorithms));
        }
        return options;
    }

    private List<String> only(List<String> lines, String command) throws IOException {
        List<String> options = new ArrayList<>(List.of(
                "StrictHostKeyChecking=yes",
                "UserKnownHostsFile=" + Files.write(folder.resolve("known_hosts"), lines),
                "GlobalKnownHostsFile=/dev/null",
                "CheckHostIP=no",
                "UpdateHostKeys=no",
                "VerifyHostKeyDNS=no",
                "NoHostAuthenticationForLocalhost=no"));
        // an ssh before 8.5 does not know the option
        if (!command.equals("none") || hop.config().text("knownhostscommand") != null) {
            options.add("KnownHostsCommand=" + command);
        }
        return options;
    }

    private Path shown() {
        return folder.resolve("shown");
    }

    /**
     * Call this before the first command. If a host has two logins, ssh checks the keys of only one. The built-in
     * client requires that both agree, and so does the fallback.
     */
    void checkBothLogins(@Nullable HostKey shown) throws IOException, TransportException {
        if (!hop.fallback() || (ordinary == null && seen == null)) {
            return;
        }
        if (shown == null
                || contradicts(hop, false, shown)
                || (ordinary != null && contradicts(ordinary, true, shown))) {
            throw changed(
                    Messages.text("HostTrust.loginsDisagree", hop.label(), shown == null ? "?" : shown),
                    Messages.text("HostTrust.loginsDisagreeHint"));
        }
    }

    private static boolean contradicts(Hop login, boolean anyPort, HostKey shown) throws IOException {
        String pinned = login.deployment().hostKey();
        return pinned != null
                ? !KnownHostsFiles.isPinned(pinned, shown)
                : KnownHostsFiles.contradict(
                        login.config().knownHosts(login.deployment()), login.config(), anyPort, shown);
    }

    /** Call this after the login. Saves the key that was known only from the bootstrap login. */
    void accepted() throws TransportException {
        List<Path> files = hop.config().knownHosts(hop.deployment());
        if (seen == null || files.isEmpty()) {
            return;
        }
        try {
            KnownHostsFiles.add(
                    files.get(0), hop.config(), Files.readString(shown()).strip());
        } catch (IOException e) {
            throw new TransportFailure(
                    Kind.HOST_KEY_UNKNOWN,
                    Messages.text("HostKeyCheck.cannotSave", hop.label(), files.get(0), e.getMessage()),
                    Messages.text("HostKeyCheck.cannotSaveHint"),
                    e);
        }
    }

    /** Explains why ssh refused the host's key. */
    TransportException refusal(SshLog log) {
        Object key = log.hostKey() == null ? "?" : log.hostKey();
        String revoked = log.find("revoked by file (.*)");
        String unreadable = log.find("(Error checking host key .*)");
        String place = log.find("Offending \\S+ key in (.*:\\d+)");
        if (revoked != null || log.has("REVOKED HOST KEY")) {
            return changed(
                    Messages.text("HostKeyCheck.revoked", hop.label(), key, revoked == null ? "known_hosts" : revoked),
                    Messages.text("HostKeyCheck.revokedHint"));
        } else if (unreadable != null) {
            return new TransportFailure(
                    Kind.HOST_KEY_UNKNOWN,
                    Messages.text("SshLog.failed", hop.label(), unreadable),
                    Messages.text("RevokedKeys.unreadableHint"));
        } else if (pin != null) {
            return changed(
                    Messages.text("HostKeyCheck.pinMismatch", hop.label(), key),
                    pin.startsWith("SHA256:")
                            ? Messages.text("HostKeyCheck.keyTypeHint")
                            : Messages.text("HostKeyCheck.pinMismatchHint"));
        } else if (seen != null) {
            return changed(
                    Messages.text("HostKeyCheck.otherHost", hop.label(), key, seen),
                    Messages.text("Failures.addressHint"));
        } else if (place != null) {
            int colon = place.lastIndexOf(':');
            int line = Integer.parseInt(place.substring(colon + 1));
            if (borrowed.isEmpty()) {
                return changed(key, place.substring(0, colon), line, KnownHostsFiles.name(hop.config()));
            }
            KnownHostsFiles.Entry entry = borrowed.get(Math.min(line, borrowed.size()) - 1);
            return changed(key, entry.file().toString(), entry.number(), entry.name());
        } else if (!log.has("host key is known for")) {
            return changed(
                    Messages.text("SshLog.failed", hop.label(), log.errors()), Messages.text("SshLog.failedHint"));
        }
        List<Path> files = hop.config().knownHosts(hop.deployment());
        return new TransportFailure(
                Kind.HOST_KEY_UNKNOWN,
                Messages.text(
                        "HostKeyCheck.unknown",
                        hop.label(),
                        key,
                        log.has("Certificate invalid")
                                ? Messages.text("HostKeyCheck.noValidCertificate", KnownHostsFiles.name(hop.config()))
                                : ""),
                Messages.text(
                        "HostTrust.unknownHint",
                        KnownHostsFiles.name(hop.config()),
                        files.isEmpty() ? "known_hosts" : files.get(0)));
    }

    private TransportException changed(Object key, String file, int line, String name) {
        return changed(
                Messages.text("HostTrust.changed", hop.label(), key, file + ":" + line),
                Messages.text("HostKeyCheck.changedHint", line, file, name));
    }

    private static TransportException changed(String message, String hint) {
        return new TransportFailure(Kind.HOST_KEY_CHANGED, message, hint);
    }
}
