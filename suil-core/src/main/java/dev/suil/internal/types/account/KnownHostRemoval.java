package dev.suil.internal.types.account;

import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Removal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Removes the keys of one type that suil added for a host. Keys that they replaced do not return.
 *
 * @param fingerprints those of the declared keys
 */
public record KnownHostRemoval(KeyFile file, String host, List<String> fingerprints) implements Removable {

    private static final String KIND = "known_host";

    static List<Claim> claims(KeyFile file, String host, List<SshKey> keys) {
        Map<String, List<String>> byType = new LinkedHashMap<>();
        for (SshKey key : keys) {
            byType.computeIfAbsent(key.type(), type -> new ArrayList<>(List.of(file.user(), file.path(), host)))
                    .add(key.fingerprint());
        }
        List<Claim> claims = new ArrayList<>();
        byType.forEach((type, arguments) -> claims.add(
                Claim.thing(KIND, host + " " + type + suffix(file), new Removal(KIND, arguments, false, false))));
        return keys.isEmpty() ? List.of(absent(file, host)) : claims;
    }

    private static Claim absent(KeyFile file, String host) {
        return Claim.thing(KIND, host + suffix(file), Removal.CLEARED);
    }

    private static String suffix(KeyFile file) {
        return file.equals(KnownHostResource.GLOBAL) ? "" : " in " + file.shown();
    }

    private Optional<SshKey> own(String line) {
        return SshKey.find(line)
                .filter(key -> KnownHostResource.names(key.before(), host) && fingerprints.contains(key.fingerprint()));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return file.reads();
    }

    @Override
    public Optional<String> note(Facts facts) {
        String present = file.lines(facts).stream()
                .flatMap(line -> own(line).stream())
                .map(SshKey::fingerprint)
                .distinct()
                .sorted()
                .collect(Collectors.joining(" "));
        return present.isEmpty() ? Optional.empty() : Optional.of(present);
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        String found = Objects.requireNonNullElse(past.found(), "");
        List<String> added = file.lines(facts).stream()
                .filter(line -> own(line)
                        .filter(key -> !found.contains(key.fingerprint()))
                        .isPresent())
                .toList();
        KnownHostResource absent = new KnownHostResource(file, host, List.of());
        return Verdict.remove(file.plan(lines -> absent.edit(added), facts, false));
    }

    @Override
    public Footprint footprint() {
        return file.footprint();
    }

    @Override
    public List<Claim> inside() {
        return List.of(absent(file, host), Claim.path(file.shown()));
    }
}
