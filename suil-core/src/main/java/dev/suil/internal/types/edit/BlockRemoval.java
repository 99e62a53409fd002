package dev.suil.internal.types.edit;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.lines.AccessFiles;
import dev.suil.internal.types.lines.TextLines;
import dev.suil.internal.types.removal.Grant;
import dev.suil.internal.types.removal.ItemText;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Precious;
import dev.suil.internal.types.removal.SuilLogin;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Removes a block that suil added, with its markers. */
record BlockRemoval(String path, BlockEdit absent) implements EditRemoval, Grant {

    private List<String> lines(Facts facts) {
        TextLines all = content(facts).lines();
        TextLines others = absent.apply(content(facts)).lines();
        int from = all.commonStart(others);
        return all.lines().subList(from, from + all.size() - others.size());
    }

    @Override
    public Optional<String> note(Facts facts) {
        List<String> lines = lines(facts);
        return lines.isEmpty() ? Optional.empty() : Optional.of(AccessFiles.mark(String.join("\n", lines)));
    }

    @Override
    public Set<String> decides(Facts facts) {
        return lines(facts).stream().map(AccessFiles::mark).map(this::line).collect(Collectors.toSet());
    }

    @Override
    public String left(String earlier, Facts facts) {
        return note(facts).orElse(earlier);
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        return SuilLogin.readsFor(path);
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        List<String> lines = lines(facts);
        if (lines.stream().anyMatch(line -> SuilLogin.needsRule(path, line, facts))) {
            return Verdict.keep(SuilLogin.whyKept(path));
        }
        boolean grants = lines.stream().anyMatch(line -> AccessFiles.isGrant(path, line));
        if (lines.stream().anyMatch(line -> AccessFiles.isLimit(path, line))) {
            String why = AccessFiles.whyKept(path);
            return grants ? new Verdict(withoutGrants(lines).work(facts, false), why) : Verdict.keep(why);
        } else if (Precious.mounts(path, String.join("\n", lines))) {
            return Verdict.keep(Messages.text("Precious.mount"));
        } else if (!grants && !past.created()) {
            return Verdict.unproven(Messages.text("FileRemoval.noOriginal"));
        } else if (!grants && !past.left().isEmpty() && !past.left().equals(left("", facts))) {
            return Verdict.unproven(Messages.text("FileRemoval.changed"));
        }
        return Verdict.remove(new BlockResource(file(), absent).work(facts, false));
    }

    @Override
    public boolean givesAccess() {
        return EditRemoval.super.givesAccess();
    }

    @Override
    public boolean isAdoptable(Facts facts) {
        return AccessFiles.isAdoptable(path) && lines(facts).stream().anyMatch(line -> AccessFiles.isGrant(path, line));
    }

    @Override
    public List<String> endedBy(Facts facts) {
        return lines(facts).stream().anyMatch(line -> SuilLogin.needsRule(path, line, facts))
                ? List.of()
                : List.of(ItemText.of("block", path)
                        .text("marker", absent.marker())
                        .absent());
    }

    private BlockResource withoutGrants(List<String> lines) {
        String inside = String.join("\n", lines.subList(1, lines.size() - 1)) + "\n";
        // A line that ends in a backslash includes the next.
        String rest = Pattern.compile("(?<=(?<!\\\\)\n)")
                .splitAsStream(inside)
                .filter(rule -> !AccessFiles.isGrant(path, rule.replace("\\\n", " ")))
                .collect(Collectors.joining());
        Bytes content = Bytes.of(rest.getBytes(StandardCharsets.ISO_8859_1));
        return new BlockResource(file(), new BlockEdit(absent.marker(), content, Anchor.END, false, false));
    }
}
