package dev.suil.internal.types.account;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Way;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.AdaptsToOthers;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Forecastable;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.contract.PathAttributes;
import dev.suil.internal.types.contract.PredictedAccess;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.lines.TextLines;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keys with which a user may log in.
 *
 * @param keys the keys; only one, unless {@code exact}
 * @param exact true to remove all other keys of the user
 * @param absent true to remove the key
 * @param spared the blobs of keys that other declarations put into the file. Their lines stay, with any comment
 * @param sparesSecond true if another resource manages the user's second key file
 */
public record AuthorizedKeyResource(
        KeyFile file, List<SshKey> keys, boolean exact, boolean absent, Set<String> spared, boolean sparesSecond)
        implements AdaptsToOthers, ExplainsSteps, Forecastable, PredictedAccess.Source, Warns {

    /** The file that sshd reads by default. */
    static final String DEFAULT = "authorized_keys";

    /** By default, sshd reads this file too. */
    static final String SECOND = "authorized_keys2";

    public AuthorizedKeyResource {
        keys = List.copyOf(keys);
        spared = Set.copyOf(spared);
    }

    public AuthorizedKeyResource(KeyFile file, List<SshKey> keys, boolean exact, boolean absent) {
        this(file, keys, exact, absent, Set.of(), false);
    }

    @Override
    public ResourceId id() {
        return new ResourceId(
                "authorized_key",
                file.user()
                        + (exact ? "" : " " + keys.get(0).name())
                        + (file.path().equals(DEFAULT) ? "" : " in " + file.shown()));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>(file.reads());
        if (limitsSecond()) {
            reads.addAll(second().reads());
        }
        return reads;
    }

    @Override
    public Footprint footprint() {
        List<Claim> claims = new ArrayList<>(file.footprint().claims());
        if (limitsSecond()) {
            claims.add(Claim.path(second().shown()).shared());
        }
        for (SshKey key : keys) {
            Claim claim = AuthorizedKeyRemoval.claim(file, key);
            claims.add(absent ? claim.removed(Removal.CLEARED) : claim);
        }
        if (exact) {
            claims.add(AuthorizedKeyRemoval.exact(file));
        }
        if (!absent && !keys.isEmpty()) {
            claims.add(UserRemoval.loginOf(file.user()));
        }
        return new Footprint(claims);
    }

    @Override
    public List<PathAttributes> pathAttributes() {
        return file.pathAttributes();
    }

    @Override
    public List<Need> needs() {
        return absent || keys.isEmpty() && file.path().equals(DEFAULT) ? List.of() : file.needs();
    }

    @Override
    public Optional<String> contradiction(Resource earlier) {
        if (!(earlier instanceof AuthorizedKeyResource other) || !isSameFile(other)) {
            return Optional.empty();
        } else if (exact && other.exact && !blobs().equals(other.blobs())) {
            return Optional.of(Messages.text("AuthorizedKeyResource.twoExactLists"));
        }
        for (SshKey key : keys) {
            List<String> options = other.options(key.blob());
            if (!options.isEmpty() && absent != other.absent) {
                return Optional.of(Messages.text("Combination.onlyOneAbsent"));
            } else if (!options.isEmpty() && !absent && !options.equals(options(key.blob()))) {
                return Optional.of(Messages.text("AuthorizedKeyResource.differentOptions", key.name()));
            }
        }
        return Optional.empty();
    }

    @Override
    public Optional<Resource> beside(Resource resource) {
        if (!(resource instanceof AuthorizedKeyResource other) || !isSameFile(other)) {
            return Optional.empty();
        }
        Set<String> all = new HashSet<>(spared);
        for (SshKey key : other.keys) {
            if (!other.absent && !keys.contains(key) && (exact || blobs().contains(key.blob()))) {
                all.add(key.blob());
            }
        }
        return Optional.of(new AuthorizedKeyResource(file, keys, exact, absent, all, sparesSecond));
    }

    @Override
    public Resource among(Set<Fact<?, ?>> asked) {
        String end = "/" + file.user() + "/.ssh/" + SECOND;
        boolean managed = limitsSecond()
                && asked.stream()
                        .anyMatch(fact ->
                                fact.key() instanceof FileKey key && key.path().endsWith(end));
        return new AuthorizedKeyResource(file, keys, exact, absent, spared, managed);
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Work plan = file.plan(this::edit, facts, force);
        Fact<String, SshFiles.Content> second = SshFiles.of(file.user(), SECOND);
        if (!limitsSecond() || sparesSecond || !facts.has(second)) {
            return plan;
        } else if (facts.get(second).link()) {
            return plan.operations().isEmpty()
                    ? plan
                    : plan.withRisk(Message.of("AuthorizedKeyResource.secondIsLink", second.key()));
        }
        Work removal = second().plan(lines -> new KeysEdit(unwanted(lines), List.of(), false), facts, false);
        return new Parts(facts, force).add("", plan).add(SECOND, removal).plan();
    }

    private KeyFile second() {
        return new KeyFile(file.user(), SECOND);
    }

    /** Whether a line in the second file could allow what this resource forbids. */
    private boolean limitsSecond() {
        return file.path().equals(DEFAULT)
                && (exact
                        || absent
                        || keys.stream().anyMatch(key -> !key.before().isEmpty()));
    }

    /** The lines that allow more than this resource does. */
    private List<String> unwanted(List<String> lines) {
        Set<String> own = blobs();
        return lines.stream()
                .filter(line -> SshKey.find(line)
                        .map(key -> own.contains(key.blob()) ? absent || !hasOptionsOf(key) : exact)
                        .orElse(exact))
                .toList();
    }

    private KeysEdit edit(List<String> lines) {
        Set<String> own = blobs();
        List<String> kept = new ArrayList<>();
        Set<String> done = new HashSet<>();
        for (String line : lines) {
            SshKey.find(line)
                    .filter(key -> spared.contains(key.blob()) && (!own.contains(key.blob()) || hasOptionsOf(key)))
                    .ifPresent(key -> {
                        kept.add(line);
                        done.add(key.blob());
                    });
        }
        List<String> wanted = new ArrayList<>(kept);
        keys.stream()
                .filter(key -> !absent && !done.contains(key.blob()))
                .forEach(key -> wanted.add(TextLines.bytesOf(key.line())));
        List<String> others = lines.stream()
                .filter(line -> !wanted.contains(line))
                .filter(line -> SshKey.find(line)
                        .filter(key -> own.contains(key.blob()))
                        .isPresent())
                .toList();
        return new KeysEdit(others, wanted, exact);
    }

    private boolean isSameFile(AuthorizedKeyResource other) {
        return file.shown().equals(other.file.shown());
    }

    private Set<String> blobs() {
        return keys.stream().map(SshKey::blob).collect(Collectors.toSet());
    }

    /** The options of the key that a change shows as {@code shown}; empty if it has none. */
    public Optional<String> optionsOfShown(String shown) {
        return keys.stream()
                .filter(key -> key.shown().equals(shown))
                .map(key -> key.before().strip())
                .filter(text -> !text.isEmpty())
                .findFirst();
    }

    /** The options of the key that {@code removal} takes back, once for each of its lines. */
    public List<String> optionsOf(Removal removal) {
        return keys.stream()
                .filter(key -> removal.arguments().contains(key.fingerprint()))
                .map(SshKey::before)
                .toList();
    }

    private List<String> options(String blob) {
        return keys.stream()
                .filter(key -> key.blob().equals(blob))
                .map(key -> TextLines.bytesOf(key.before()))
                .toList();
    }

    private boolean hasOptionsOf(SshKey onHost) {
        return options(onHost.blob()).contains(onHost.before());
    }

    @Override
    public Map<String, Object> fields(Map<String, Object> item) {
        Map<String, Object> fields = new LinkedHashMap<>(item);
        String options = item.getOrDefault("options", "") + " ";
        fields.put(
                "key",
                keys.stream()
                        .map(SshKey::line)
                        .map(line -> line.startsWith(options) ? line.substring(options.length()) : line)
                        .toList());
        return fields;
    }

    @Override
    public List<Message> risks() {
        return exact ? List.of(Message.of("AuthorizedKeyResource.othersGo")) : List.of();
    }

    @Override
    public boolean hasStandingRisks() {
        return true;
    }

    @Override
    public StepRole role() {
        return StepRole.NAMED;
    }

    @Override
    public boolean isCreatedBy(List<StepChange> changes) {
        return StepChange.areAllNew(changes);
    }

    @Override
    public List<AccessChange> access(Facts facts, Work work) {
        Fact<FileKey, FileState> own = FilesSource.content(file.path(), null);
        return work.predicted().get(own) instanceof FileState then
                ? AccountAccess.ofKeys(
                        file.user(),
                        facts.get(own).bytes().orElse(Bytes.of("")),
                        then.bytes().orElse(Bytes.of("")))
                : PredictedAccess.of(facts, work);
    }

    @Override
    public Map<Fact<?, ?>, Object> presupposed() {
        return Map.of(
                UsersSource.of(file.user(), false),
                new UserAccount(true, null, null, Set.of(), null, null, null, null));
    }

    @Override
    public List<AccessChange> accessIfFound() {
        return keys.stream()
                .map(key -> AccessChange.of(AccessChange.Effect.ENDS, Way.KEY, file.user(), key.shown()))
                .toList();
    }
}
