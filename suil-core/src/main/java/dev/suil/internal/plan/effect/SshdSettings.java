package dev.suil.internal.plan.effect;

import dev.suil.data.Origin;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.effect.SshdConfig.Reach;
import dev.suil.internal.plan.effect.SshdConfig.Setting;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.edit.Anchor;
import dev.suil.internal.types.edit.SshdFiles;
import dev.suil.internal.types.lines.TextFile;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.write.PathScript;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the settings that items state for all logins, and that sshd would not use. */
final class SshdSettings {

    /** The keywords whose lines add up, or for which not every version takes the first. */
    private static final Pattern REPEATABLE =
            Pattern.compile("port|listenaddress|hostkey|hostcertificate|acceptenv|setenv"
                    + "|(allow|deny)(users|groups)|subsystem|logverbose|maxstartups|ipqos|streamlocalbindmask|rekeylimit"
                    + "|persource.*");

    private final Outlook<?> outlook;
    private final SshdConfig config;

    private SshdSettings(Outlook<?> outlook, SshdConfig config) {
        this.outlook = outlook;
        this.config = config;
    }

    /** A ready module has its own check. */
    static List<Desired.Item> judged(List<Desired> desired) {
        return Outlook.items(desired.stream().filter(module -> module.touched() && !module.ready()))
                .filter(item -> SshdFiles.has(path(item)))
                .toList();
    }

    /** If a comment says that the file is meant, as in a draft of {@code import}, its flaws are only warnings. */
    static <E extends Exception> List<Flaw> in(Outlook<E> outlook, BiPredicate<@Nullable Origin, String> meant)
            throws E {
        List<Desired.Item> items = judged(outlook.modules());
        if (items.isEmpty()) {
            return List.of();
        }
        SshdSettings settings = new SshdSettings(outlook, SshdConfig.after(outlook));
        List<Flaw> flaws = new ArrayList<>();
        for (Desired.Item item :
                settings.config.files().containsKey(SshdFiles.MAIN) ? items : List.<Desired.Item>of()) {
            String name = PathScript.name(path(item));
            for (Flaw flaw : settings.of(item)) {
                flaws.add(
                        meant.test(item.declared().place(), name)
                                ? new Flaw(item, flaw.text(), flaw.name(), false)
                                : flaw);
            }
        }
        return flaws;
    }

    private List<Flaw> of(Desired.Item item) {
        String path = path(item);
        List<String> lines = lines(item);
        Anchor anchor = anchor(item);
        if (anchor != null) {
            TextFile then = outlook.afterApply(path)
                    .orElseGet(() -> outlook.now().get(FilesSource.content(path, null)))
                    .text();
            if (then == null || !SshdFiles.startGlobally(lines) || anchor.leadsUnderMatch(then.lines())) {
                return List.of();
            } else if (outlook.changes(item) && isLine(item) && !anchor.isStated() && followsMatch(item)) {
                return List.of(outlook.flaw(item, Messages.text("SshdSettings.afterMatch"), null));
            }
        }
        List<Flaw> flaws = new ArrayList<>();
        for (String line :
                lines.stream().takeWhile(line -> !SshdFiles.isMatch(line)).toList()) {
            String keyword = line.strip().split("[\\s=]", 2)[0];
            obstacle(item, Setting.of(path, 0, line, Reach.ALL), keyword)
                    .filter(text ->
                            flaws.stream().noneMatch(earlier -> earlier.text().equals(text)))
                    .ifPresent(text -> flaws.add(outlook.flaw(item, text, keyword)));
        }
        return flaws;
    }

    private Optional<String> obstacle(Desired.Item item, Setting wanted, String keyword) {
        String path = wanted.path();
        Optional<Setting> winner = config.winner(wanted.keyword());
        if (wanted.keyword().equals("include")
                || winner.filter(wanted::says).isPresent()
                || config.files().getOrDefault(path, Map.of()).values().stream()
                        .noneMatch(line -> Setting.of(path, 0, line, Reach.ALL).says(wanted))) {
            return Optional.empty();
        }
        List<Setting> own = config.settings().stream()
                .filter(one -> one.path().equals(path) && one.says(wanted))
                .toList();
        if (own.isEmpty()) {
            return Optional.of(Messages.text("SshdSettings.notIncluded", SshdFiles.MAIN))
                    .filter(any -> !mayBeChanged(SshdFiles.MAIN));
        } else if (own.stream().allMatch(one -> one.reach() == Reach.SOME)) {
            // A file that is included under a Match is meant for it.
            return Optional.of(Messages.text(
                            "SshdSettings.underMatch", keyword, own.get(0).line()))
                    .filter(any -> anchor(item) != null);
        }
        return winner.filter(first -> !REPEATABLE.matcher(first.keyword()).matches())
                .filter(first -> !isDeclared(first) && !mayBeChanged(first.path()))
                .map(first -> Messages.text("SshdSettings.overridden", keyword, first.line(), first.path()));
    }

    private boolean isDeclared(Setting setting) {
        return outlook.declared()
                .filter(item -> path(item).equals(setting.path()))
                .flatMap(item -> lines(item).stream())
                .anyMatch(line -> Setting.of(setting.path(), 0, line, Reach.ALL).says(setting));
    }

    /** Whether a command of the plan may change that file. */
    private boolean mayBeChanged(String path) {
        return outlook.changes().stream()
                .anyMatch(change -> Outlook.isCommandWith(change.item(), PathScript.name(path), "sshd_config.d"));
    }

    /** Whether a line without a place comes after an item for a {@code Match} line, whose block it may be meant for. */
    private boolean followsMatch(Desired.Item item) {
        return outlook.modules().stream()
                .filter(module -> module.resources().contains(item))
                .flatMap(module -> module.resources().stream().takeWhile(other -> !other.equals(item)))
                .filter(other -> isLine(other) && path(other).equals(path(item)))
                .flatMap(other -> lines(other).stream().filter(SshdFiles::isMatch))
                .reduce((first, last) -> last)
                .filter(SshdFiles::limits)
                .isPresent();
    }

    private static boolean isLine(Desired.Item item) {
        return item.id().type().equals("line");
    }

    /** Null unless the item is an edit. */
    private static @Nullable Anchor anchor(Desired.Item item) {
        return SshdFiles.written(Outlook.shown(item))
                .map(SshdFiles.Written::anchor)
                .orElse(null);
    }

    /** Empty for an item that writes nothing for sshd. */
    private static String path(Desired.Item item) {
        return SshdFiles.written(Outlook.shown(item))
                .map(SshdFiles.Written::path)
                .orElse("");
    }

    /** Without comments and empty lines. */
    private static List<String> lines(Desired.Item item) {
        return SshdFiles.written(Outlook.shown(item))
                .map(written ->
                        List.copyOf(SshdConfig.numbered(written.content()).values()))
                .orElse(List.of());
    }
}
