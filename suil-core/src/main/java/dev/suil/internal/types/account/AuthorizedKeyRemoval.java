package dev.suil.internal.types.account;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.removal.Grant;
import dev.suil.internal.types.removal.ItemText;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.SuilLogin;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Removal;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Removes a key that suil added, with whatever options and comment it has now. */
public record AuthorizedKeyRemoval(KeyFile file, String fingerprint) implements Grant {

    private static final String KIND = "authorized_key";

    static Claim claim(KeyFile file, SshKey key) {
        return Claim.thing(
                KIND,
                file.user() + " " + key.name() + suffix(file),
                Removal.of(KIND, file.user(), file.path(), key.fingerprint()));
    }

    /** For a resource that removes all other keys from the file. */
    static Claim exact(KeyFile file) {
        return Claim.thing(KIND, file.user() + suffix(file), Removal.CLEARED);
    }

    private static String suffix(KeyFile file) {
        return file.path().equals(AuthorizedKeyResource.DEFAULT) ? "" : " in " + file.shown();
    }

    private boolean isIn(String line) {
        return SshKey.find(line)
                .filter(key -> key.fingerprint().equals(fingerprint))
                .isPresent();
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return file.reads();
    }

    @Override
    public Optional<String> note(Facts facts) {
        return file.lines(facts).stream().anyMatch(this::isIn) ? Optional.of("exists") : Optional.empty();
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        Set<Fact<?, ?>> reads = new HashSet<>(Set.of(SuilLogin.FACT));
        second().ifPresent(other -> reads.addAll(other.reads()));
        return reads;
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        SuilLogin.Session login = facts.get(SuilLogin.FACT);
        boolean needed = login.logged()
                ? login.keys().contains(fingerprint)
                : file.lines(facts).stream().allMatch(this::isIn);
        if (needed && login.user().equals(file.user())) {
            return SuilLogin.refusal();
        }
        Parts parts = new Parts(facts, false).add("", without(file, facts));
        Optional<KeyFile> copy = second().filter(other -> hasKey(other, facts))
                .filter(other -> past.declared().stream()
                        .noneMatch(key -> key.endsWith("/" + file.user() + "/.ssh/" + other.path())));
        if (copy.isEmpty()) {
            return Verdict.remove(parts.plan());
        } else if (past.adopts()) {
            return Verdict.remove(
                    parts.add(copy.get().path(), without(copy.get(), facts)).plan());
        }
        return new Verdict(
                parts.plan(),
                Messages.text("AuthorizedKeyRemoval.copy", copy.get().shown(), String.join("", endedBy(facts))));
    }

    private Work without(KeyFile keys, Facts facts) {
        return keys.plan(
                lines -> new KeysEdit(lines.stream().filter(this::isIn).toList(), List.of(), false), facts, false);
    }

    /** The other file that sshd reads by default. */
    private Optional<KeyFile> second() {
        return Optional.of(new KeyFile(file.user(), AuthorizedKeyResource.SECOND))
                .filter(any -> file.path().equals(AuthorizedKeyResource.DEFAULT));
    }

    private boolean hasKey(KeyFile keys, Facts facts) {
        SshFiles.Content content = facts.get(SshFiles.of(keys.user(), keys.path()));
        return !content.link()
                && content.bytes().size() <= SshFiles.LIMIT
                && keys.lines(facts).stream().anyMatch(this::isIn);
    }

    /** A key that stays in the second file still lets its owner in. */
    @Override
    public List<AccessChange> access(Facts facts, Work work) {
        Facts then = facts.with(work.predicted());
        return second().filter(other -> hasKey(other, then)).isPresent() ? List.of() : Grant.super.access(facts, work);
    }

    @Override
    public Footprint footprint() {
        return second().map(
                        other -> file.footprint().and(Claim.path(other.shown()).shared()))
                .orElse(file.footprint());
    }

    @Override
    public List<Claim> inside() {
        return List.of(exact(file), Claim.path(file.shown()));
    }

    @Override
    public List<String> endedBy(Facts facts) {
        return file.lines(facts).stream()
                .filter(this::isIn)
                .flatMap(line -> SshKey.find(line).stream())
                .limit(1)
                .map(key -> ItemText.of(KIND, file.user()).text("key", key.type() + " " + key.blob()))
                .map(item -> file.path().startsWith("/") ? item.text("path", file.path()) : item)
                .map(ItemText::absent)
                .toList();
    }
}
