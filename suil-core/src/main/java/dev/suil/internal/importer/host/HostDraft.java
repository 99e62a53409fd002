package dev.suil.internal.importer.host;

import dev.suil.OsFacts;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.internal.workspace.OsRelease;
import dev.suil.resource.Bytes;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Drafts a module that describes how a host differs from a fresh installation of its release. */
public final class HostDraft {

    private HostDraft() {}

    /** The script that reads the differences as root, and changes nothing. {@link #of} parses its output. */
    public static String script() {
        return OtherUsers.ENTER
                + Bundled.text(HostDraft.class, "changes.sh").replace("SKIPPED)", ProgramFiles.shellPattern() + ")");
    }

    /**
     * Drafts the module in the order in which a fresh host needs its resources.
     *
     * @param node the name of the node
     * @param module a name for the module
     * @param output what {@link #script} printed on the host
     * @param recipients the keys to encrypt secrets to; if null, secrets are left out
     * @throws FactException if the host is not in the debian family, or its output is invalid
     */
    public static ModuleDraft of(String node, String module, Bytes output, @Nullable Recipients recipients) {
        HostReport report = new HostReport(output.toArray());
        OsFacts os = OsRelease.facts(String.join("\n", report.column("os")), null);
        if (!os.family().equals("debian")) {
            throw new FactException(Messages.text("HostDraft.unsupportedFamily", os.family()));
        }
        if (!report.column("uid").equals(Set.of("0"))) {
            throw new FactException(Messages.text("HostDraft.needsRoot"));
        }
        String distribution = Objects.requireNonNullElse(os.distribution(), os.family());
        String release =
                distribution.substring(0, 1).toUpperCase(Locale.ROOT) + distribution.substring(1) + " " + os.release();
        ModuleDraft draft = new ModuleDraft(module, node + " (" + release + ")", recipients);
        DpkgRuns runs = new DpkgRuns(report);
        DraftedFiles files = new DraftedFiles(report, runs, draft);
        boolean sources = Sources.draft(files, Objects.requireNonNullElse(os.codename(), ""));
        Set<String> packages = Packages.draft(report, runs, sources ? Map.of("update_cache", true) : Map.of(), draft);
        HostSettings.draft(node, report, draft, files, packages);
        DraftedAccounts.draft(report, draft, files);
        files.draft(
                "Programs",
                entry -> entry.path().startsWith("/usr/local/") && !entry.path().contains("/systemd/"));
        files.draftByService();
        files.draft(
                Messages.text("HostDraft.otherFiles"),
                entry -> !entry.path().matches("/(etc|usr/local/lib)/systemd/.*|/etc/cron.*|/var/spool/.*"));
        files.draft(Messages.text("HostDraft.cronJobs"), entry -> entry.path().matches("/etc/cron.*|/var/spool/.*"));
        Services.draft(report, draft, files);
        report.column("data").forEach(folder -> draft.leaveOut(Messages.text("HostDraft.dataAndPrograms"), folder));
        return draft;
    }
}
