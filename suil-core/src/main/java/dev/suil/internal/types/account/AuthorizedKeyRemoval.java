package dev.suil.internal.types.account;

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
        return Set.of(SuilLogin.FACT);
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
        return Verdict.remove(file.plan(
                lines -> new KeysEdit(lines.stream().filter(this::isIn).toList(), List.of(), false), facts, false));
    }

    @Override
    public Footprint footprint() {
        return file.footprint();
    }

    @Override
    public boolean givesAccess() {
        return true;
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
