package dev.suil.internal.types.contract;

import dev.suil.internal.secret.Redactor;
import dev.suil.internal.step.Disclosure;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepChange.Aspect;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.OwnCode;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.write.ShellOperation;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType.BadResource;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the private files of a host out of the plan of a custom type. Such a type can put any part of a file that it has
 * read into a new line, a value or a message, so nothing in its plan is known to come from the workspace.
 */
public final class CustomFiles {

    /** Long enough for a password. A shorter word is also a part of other text. */
    private static final Pattern WORD = Pattern.compile("[^\\s\"'`,;:=@(){}<>\\[\\]]{6,}");

    private static final Set<String> STATES = Set.of("absent", "present", "true", "false");

    private final Resource resource;
    private final Facts facts;
    private final List<FileState> privateFiles;

    /** @param resource any resource; a built-in one has no private files here */
    public CustomFiles(Resource resource, Facts facts) {
        this.resource = BuiltInResource.innermost(resource);
        this.facts = facts;
        this.privateFiles = read(resource)
                .map(path -> FilesSource.content(path, null))
                .filter(fact -> facts.has(fact) && isPrivate(fact.key().path(), facts.get(fact)))
                .map(facts::get)
                .toList();
    }

    /** The files whose content a custom type reads. */
    private static Stream<String> read(Resource resource) {
        Resource own = BuiltInResource.innermost(resource);
        return own instanceof BuiltInResource
                ? Stream.empty()
                : own.reads().stream()
                        .flatMap(fact -> fact.key() instanceof FileKey key && key.digest()
                                ? Stream.of(key.path())
                                : Stream.empty());
    }

    /** The folders that decide whether the files of a custom type are private. */
    public static Stream<Fact<?, ?>> folders(Resource resource) {
        return read(resource).flatMap(FilePrivacy::foldersAbove);
    }

    /** The files that a custom type may write: the paths that it claims, or else all that it reads. */
    public static List<String> written(Resource resource) {
        if (BuiltInResource.innermost(resource) instanceof BuiltInResource) {
            return List.of();
        }
        List<String> claimed = resource.footprint().claims().stream()
                .filter(claim -> claim.kind().equals(Claim.PATH) && !claim.isShared())
                .map(Claim::name)
                .toList();
        return claimed.isEmpty() ? read(resource).toList() : claimed;
    }

    /** The folders behind a link are not read, and a missing folder comes with any mode. Both count as private. */
    private boolean isPrivate(String path, FileState file) {
        String real = file.realOr(path);
        return file.content() != null
                && file.size() > 0
                && (FilePrivacy.isPrivate(real, file.mode(), facts)
                        || FilePrivacy.foldersAbove(real)
                                .anyMatch(folder ->
                                        facts.has(folder) ? !facts.get(folder).exists() : !real.equals(path)));
    }

    /** The words of the private files, except those that the declaration has too. */
    public Set<String> words() {
        if (privateFiles.isEmpty()) {
            return Set.of();
        }
        String declared = resource + " " + read(resource).toList();
        return privateFiles.stream()
                .flatMap(file -> file.bytes().stream())
                .flatMap(bytes -> WORD.matcher(new String(bytes.toArray(), StandardCharsets.UTF_8))
                        .results())
                .map(MatchResult::group)
                .filter(word -> !declared.contains(word))
                .collect(Collectors.toSet());
    }

    Work work(boolean force) {
        try {
            Work work = Work.of(
                    OwnCode.call(resource::id, null, !privateFiles.isEmpty(), () -> resource.plan(facts, force)));
            return work.isNothing() || privateFiles.isEmpty() ? work : hidden(work, words());
        } catch (PlanException | BadResource e) {
            throw new PlanException(masked(String.valueOf(e.getMessage()), words()));
        }
    }

    private Work hidden(Work work, Set<String> words) {
        return new Work(
                work.changes().stream()
                        .map(change -> withoutValues(change, masked(change.what(), words))
                                .with(Disclosure.PRIVATE_READ))
                        .toList(),
                work.operations().stream()
                        .map(operation -> ShellOperation.of(operation).withSummary(masked(operation.summary(), words)))
                        .toList(),
                work.predicted(),
                work.unforeseen(),
                work.risks().stream()
                        .map(risk -> Message.from(masked(risk, words)))
                        .toList());
    }

    /** The state and the permissions of a path stay, and so does a new value that the declaration has. */
    private StepChange withoutValues(StepChange change, String what) {
        if (change.content() != null) {
            return change.isOf(what) ? change : change.named(what);
        }
        String from = Objects.toString(change.from(), null);
        String to = Objects.toString(change.to(), null);
        boolean ofPath = change.aspect() == Aspect.MODE || change.aspect() == Aspect.OWNER;
        if (ofPath && (from == null || permissions().contains(from))) {
            return change;
        }
        Message hidden = Message.of("CustomFiles.hidden");
        return StepChange.of(
                change.aspect(),
                what,
                isState(from) ? from : hidden,
                to == null || isState(to) || resource.toString().contains(to) ? to : hidden);
    }

    private Set<String> permissions() {
        Set<String> all = new HashSet<>();
        for (Fact<?, ?> fact : resource.reads()) {
            if (facts.has(fact) && facts.get(fact) instanceof FileState file && file.exists()) {
                all.addAll(List.of(
                        file.modeText(), file.owner().shown(), file.group().shown()));
            }
        }
        return all;
    }

    private static boolean isState(@Nullable String value) {
        return value == null
                || STATES.contains(value)
                || Stream.of(FileState.Type.values()).map(Object::toString).anyMatch(value::equals);
    }

    /** A parser quotes any part of a file, so a part of a word is masked too. */
    private static String masked(CharSequence text, Set<String> words) {
        return WORD.matcher(text).replaceAll(found -> {
            String word = found.group();
            boolean quoted = words.stream().anyMatch(one -> one.contains(word) || word.contains(one));
            return Matcher.quoteReplacement(quoted ? Redactor.MARK : word);
        });
    }
}
