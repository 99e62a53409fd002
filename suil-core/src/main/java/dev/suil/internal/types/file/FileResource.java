package dev.suil.internal.types.file;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.AdaptsToOthers;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Confidential;
import dev.suil.internal.types.contract.EditedFields;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Fetched;
import dev.suil.internal.types.contract.Forecastable;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.OpenSecret;
import dev.suil.internal.types.contract.Partial;
import dev.suil.internal.types.contract.PathAttributes;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.fields.Validators;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FileState.Type;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.FollowedFiles;
import dev.suil.internal.types.paths.LineAccess;
import dev.suil.internal.types.paths.Locks;
import dev.suil.internal.types.write.Effect.PlacedFile;
import dev.suil.internal.types.write.FileContent;
import dev.suil.internal.types.write.FileScripts;
import dev.suil.internal.types.write.NewContent;
import dev.suil.resource.Backup;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A regular file. A link at its path is replaced if there is {@code wanted} content; without it, planning fails.
 *
 * @param path an absolute path
 * @param wanted the desired content; null to keep the content, and to create an empty file if there is none
 * @param attributes owner, group and mode; null values are kept when the file is rewritten
 * @param absent true to remove the file
 * @param validate a command that must succeed on the new file before it replaces the old one; {@code %s} stands for the
 *     path of the new file; null for none
 * @param secret true if the content contains a secret: a new file can then be read only by its owner
 * @param existing what happens to an existing file
 */
public record FileResource(
        String path,
        @Nullable FileContent wanted,
        Attributes attributes,
        boolean absent,
        @Nullable Command validate,
        boolean secret,
        Existing existing)
        implements AdaptsToOthers, ExplainsSteps, Forecastable, UnreadableFields.Source, Warns, Partial {

    /**
     * What happens to an existing file.
     *
     * @param keep true if it keeps its content
     * @param follow true to manage the file that a link at the path points to
     * @param precious true if pruning must leave the file
     * @param anySource true if a download without a checksum is kept even after its address has changed; null for no
     * @param recurse true if a removal also takes a directory with its content; null for no
     * @param executable true if its source has made it executable; null for no
     */
    public record Existing(
            boolean keep,
            boolean follow,
            boolean precious,
            @Nullable Boolean anySource,
            @Nullable Boolean recurse,
            @Nullable Boolean executable) {

        public Existing(boolean keep, boolean follow) {
            this(keep, follow, false, null, null, null);
        }

        /** Replaces the content of an existing file, and replaces a link instead of following it. */
        static final Existing REPLACED = new Existing(false, false);
    }

    public FileResource {
        if (absent) {
            Check.removable(path);
        }
    }

    /** A file with content from the workspace, or with any content if {@code content} is null. */
    public FileResource(
            String path,
            @Nullable Bytes content,
            Attributes attributes,
            boolean absent,
            @Nullable Command validate,
            boolean secret) {
        this(
                path,
                content == null ? null : new GivenContent(content),
                attributes,
                absent,
                validate,
                secret,
                Existing.REPLACED);
    }

    /** A file with this content and these attributes. */
    public static FileResource of(String path, Bytes content, Attributes attributes) {
        return new FileResource(Check.pathBelowRoot(path), content, attributes, false, null, false);
    }

    /** A copy of a source that is executable. */
    public static FileResource ofExecutable(String path, Bytes content, Attributes attributes) {
        return new FileResource(
                Check.pathBelowRoot(path),
                new GivenContent(content),
                attributes,
                false,
                null,
                false,
                new Existing(false, false, false, null, null, true));
    }

    /** A file that the node downloads; see {@link Fetched}. */
    public static FileResource fetched(String path, String url, String checksum, Attributes attributes) {
        return new FileResource(path, new Fetched(url, checksum), attributes, false, null, false, Existing.REPLACED);
    }

    /** A file to remove. */
    public static FileResource absent(String path) {
        return absent(path, false);
    }

    static FileResource absent(String path, boolean recurse) {
        Existing existing = new Existing(false, false, false, null, recurse ? true : null, null);
        return new FileResource(Check.pathBelowRoot(path), null, Attributes.ANY, true, null, false, existing);
    }

    /** The removal of a directory at the path; empty without {@code recurse}. */
    private Optional<DirectoryResource> tree() {
        return Optional.ofNullable(existing.recurse()).map(yes -> new DirectoryResource(path, attributes, true, true));
    }

    /** The content that one of {@code resources} gives {@code path} in every apply. */
    public static Optional<Bytes> declaredContent(String path, Stream<Resource> resources) {
        return resources
                .flatMap(one -> BuiltInResource.innermost(one) instanceof FileResource file
                                && file.path.equals(path)
                                && !file.existing.keep()
                        ? Stream.ofNullable(file.content())
                        : Stream.empty())
                .findFirst();
    }

    /** The desired content, if it comes from the workspace. */
    public @Nullable Bytes content() {
        return wanted instanceof GivenContent given ? given.bytes() : null;
    }

    @Override
    public ResourceId id() {
        return new ResourceId("file", path);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>(Set.of(fact()));
        if (wanted != null) {
            reads.addAll(wanted.reads(path));
        }
        tree().ifPresent(tree -> reads.addAll(tree.reads()));
        return reads;
    }

    @Override
    public Footprint footprint() {
        Claim claim = existing.follow() ? Claim.path(path).saved(Backup.TARGET) : Claim.path(path);
        if (!absent && (wanted == null || existing.keep())) {
            claim = existing.keep() || existing.follow() ? claim.partly() : claim.shared();
        }
        claim = tree().isPresent() ? claim.saved(Backup.TREE) : claim;
        claim = claim.removed(absent ? Removal.CLEARED : FileRemoval.stated(path, part(), content()));
        Footprint file = wanted == null ? Footprint.of(claim) : wanted.uses().and(claim);
        if (existing.executable() != null) {
            file = file.and(ModeRemoval.ofExecutable(path));
        }
        return attributes.mode() == null || existing.follow()
                ? file
                : file.and(ModeRemoval.ofWriteAccess(path, attributes.mode()));
    }

    private FileRemoval.Part part() {
        if (existing.precious()) {
            return FileRemoval.Part.PRECIOUS;
        } else if (wanted == null) {
            return FileRemoval.Part.ATTRIBUTES;
        } else if (existing.keep()) {
            return wanted instanceof GivenContent ? FileRemoval.Part.SEED : FileRemoval.Part.DOWNLOAD;
        }
        return existing.follow() ? FileRemoval.Part.TARGET : FileRemoval.Part.CONTENT;
    }

    @Override
    public Optional<UnreadableFields> unreadableFields() {
        if (wanted == null || !existing.keep()) {
            return wanted instanceof Fetched source && !source.checksum().isEmpty() && !source.isListed()
                    ? Optional.of(UnreadableFields.fetching(source))
                    : Optional.empty();
        }
        UnreadableFields kept =
                UnreadableFields.atCreation(Message.of("FileResource.once")).about("force: no");
        if (wanted instanceof Fetched source) {
            return Optional.of(
                    source.isFetchedOnce() && existing.anySource() == null
                            ? UnreadableFields.fetching(source)
                            : kept.with(UnreadableFields.URL, source.identity()));
        }
        return Optional.of(kept.with("content", content()));
    }

    @Override
    public Resource creatingWith(Attributes later) {
        return new FileResource(path, wanted, attributes.or(later), absent, validate, secret, existing);
    }

    public boolean isKnownToExist(Facts facts) {
        FileState state = facts.get(fact());
        return state.exists() && state.type() != Type.UNKNOWN;
    }

    private Fact<FileKey, FileState> fact() {
        if (absent && LineAccess.isIn(path)) {
            return FilesSource.content(path, null); // to name the access that ends
        }
        FileKey key = wanted == null || existing.keep() ? FileKey.attributes(path) : wanted.key(path);
        return new Fact<>(existing.follow() ? FollowedFiles.INSTANCE : FilesSource.INSTANCE, key);
    }

    @Override
    public Optional<String> contradiction(Resource earlier) {
        if (!(earlier instanceof FileResource other) || !other.path.equals(path) || other.absent || wanted == null) {
            return Optional.empty();
        } else if (other.wanted == null) {
            // The earlier one creates an empty file, which this one would keep.
            return Optional.of(
                            Messages.text("Combination.onlyInFirst", wanted instanceof Fetched ? "url" : "force: no"))
                    .filter(why -> existing.keep());
        }
        return wanted.getClass() == other.wanted.getClass()
                ? Optional.empty()
                : Optional.of(Messages.text("FileType.conflictingSources"));
    }

    @Override
    public Optional<Resource> beside(Resource other) {
        return wanted instanceof GivenContent given
                        && !existing.keep()
                        && !existing.follow()
                        && !other.id().equals(id())
                        && other.edits().contains(path)
                ? Optional.of(new FileResource(
                        path, new GivenContent(given.bytes(), true), attributes, false, validate, secret, existing))
                : Optional.empty();
    }

    @Override
    public Resource confidential() {
        // The secret of a download is in its address, not in its content.
        return wanted instanceof Fetched
                ? this
                : new FileResource(path, wanted, attributes, absent, validate, true, existing);
    }

    @Override
    public Resource among(Set<Fact<?, ?>> asked) {
        return absent
                ? this
                : new FileResource(path, wanted, attributes.in(path, asked), false, validate, secret, existing);
    }

    @Override
    public List<PathAttributes> pathAttributes() {
        return List.of(new PathAttributes(path, attributes, false));
    }

    @Override
    public List<Need> needs() {
        Need open = Locks.open(path, fact(), is -> at(is).equals(path));
        if (absent) {
            return List.of(open);
        }
        List<Need> needs = new ArrayList<>(Needs.owners(attributes));
        needs.add(open);
        needs.add(Needs.folderOf(path));
        needs.addAll(Needs.programOf(validate));
        if (wanted != null) {
            needs.addAll(wanted.needs(path));
        }
        return needs;
    }

    @Override
    public Work work(Facts facts, boolean force) {
        FileState state = facts.get(fact());
        if (tree().isPresent() && (state.isDirectory() || state.type() == Type.UNKNOWN)) {
            return tree().get().planAbsent(state, facts, force, true);
        }
        return absent ? planAbsent(state, force) : planPresent(state, facts, force);
    }

    private Work planAbsent(FileState state, boolean force) {
        if (state.type() == Type.DIRECTORY) {
            throw new PlanException(Messages.text("FileResource.cannotRemoveDirectory", path));
        }
        if (!state.exists() && !force) {
            return Work.nothing();
        }
        List<StepChange> changes = state.exists() ? List.of(state.type().becoming(Type.ABSENT)) : List.of();
        return new Work(
                changes,
                List.of(Operation.of(Messages.text("Operation.remove", path), FileScripts.remove(path))),
                FilesSource.predict(path, FileState.ABSENT),
                false,
                FileRisks.ofLosing(path, state));
    }

    private Work planPresent(FileState state, Facts facts, boolean force) {
        boolean keeps = existing.keep() && !EditedFields.has(id(), UnreadableFields.URL, facts);
        FileContent content = keeps && state.type() == Type.FILE ? null : wanted;
        refuse(state, content);
        FileState before = state.type() == Type.FILE ? state : FileState.ABSENT;
        boolean confidential = secret || Confidential.isIn(facts);
        String newMode = confidential ? "0600" : wanted == null ? "0644" : wanted.newMode(facts);
        Attributes resolved = attributes.on(before, Type.FILE, newMode);
        Attributes there = (before.mode() & 06000) == 0 && isScript() ? resolved : resolved.keepingRights(before);
        Attributes fresh = attributes.on(FileState.ABSENT, Type.FILE, newMode).or(newMode);
        List<StepChange> changes = new ArrayList<>();
        if (!before.exists()) {
            changes.add(state.type().becoming(Type.FILE));
        }
        changes.addAll((before.exists() ? there : fresh).changes(before));
        Optional<StepChange> rewrite = content == null ? Optional.empty() : content.change(path, before, facts);
        rewrite.ifPresent(changes::add);
        if (changes.isEmpty() && !force) {
            return Work.nothing();
        }
        String at = at(state);
        boolean writes = content != null && (rewrite.isPresent() || force);
        Command check = writes ? Validators.of(at, Validators.of(path, validate)) : null;
        PlacedFile file = new PlacedFile(at, !before.exists(), new NewContent.Untouched(), there, fresh, check);
        Operation operation = content != null && writes
                ? content.write(file)
                : file.operation(
                        before.exists()
                                ? Messages.text("Operation.setAttributes", at)
                                : Messages.text("Operation.create", at));
        FileState then = there.predict(Type.FILE, before, newMode);
        then = content != null ? content.in(then, facts) : before.exists() ? then : then.withContent(Bytes.of(""));
        // If the content is unchanged, other resources may have read more facts about it. Update those facts instead of
        // replacing them.
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(
                content == null && before.exists()
                        ? FilesSource.known(at, facts, is -> there.predict(Type.FILE, is, newMode))
                        : FilesSource.predict(at, then));
        predicted.put(fact(), then);
        if (content != null) {
            predicted.putAll(content.predict(path));
        }
        List<Message> risks = new ArrayList<>(FileRisks.ofMode(at, before, then));
        if (content() != null && (rewrite.isPresent() || before.mode() != then.mode())) {
            risks.addAll(confidential ? OpenSecret.in(at, then, facts) : FileRisks.ofOpenKey(at, then, facts));
        }
        Downloads.Old old = writes && facts.has(Downloads.of(id())) ? facts.get(Downloads.of(id())) : null;
        if (old != null && before.exists() && !old.isOwn()) {
            risks.add(Message.of("Downloads.notOwn", at));
        } else if (rewrite.isPresent()) {
            risks.addAll(FileRisks.ofLosing(at, before));
            risks.addAll(FileRisks.ofEmptying(at, before, content()));
        }
        List<Operation> operations =
                old != null && state.exists() ? List.of(Downloads.keepingCopy(at, old), operation) : List.of(operation);
        return new Work(changes, operations, predicted, false, risks);
    }

    /** The kernel ignores the capabilities of a script. */
    private boolean isScript() {
        Bytes content = existing.keep() ? null : content();
        byte[] bytes = content == null ? new byte[0] : content.head();
        return bytes.length > 1 && bytes[0] == '#' && bytes[1] == '!';
    }

    /** The path of the file itself. */
    private String at(FileState state) {
        String target = state.target();
        return existing.follow() && state.type() != Type.UNKNOWN && target != null ? target : path;
    }

    private void refuse(FileState state, @Nullable FileContent content) {
        if (state.type() == Type.DIRECTORY) {
            throw new PlanException(Messages.text("FileResource.cannotReplaceDirectory", path));
        } else if (content != null && !existing.keep()) {
            return;
        } else if (state.type() == Type.LINK) {
            throw new PlanException(Messages.text("FileResource.isLink", path));
        } else if (state.type() == Type.SPECIAL) {
            throw new PlanException(Messages.text("Fetched.notRegularFile", path));
        }
    }

    @Override
    public Map<String, Object> fields(Map<String, Object> item) {
        if (item.containsKey("file")) {
            return item;
        }
        Map<String, Object> fields = attributes.fields("file", path);
        for (String name : List.of("source", "file_mode")) {
            Optional.ofNullable(item.get(name)).ifPresent(value -> fields.put(name, value));
        }
        if (wanted instanceof GivenContent given) {
            fields.put("content", given.bytes());
        }
        if (validate != null) {
            fields.put("validate", validate.line());
        }
        if (absent) {
            fields.put("absent", true);
        }
        return fields;
    }

    @Override
    public List<Message> risks() {
        return tree().isPresent() ? List.of(Message.of("FileResource.mayBeDirectory")) : List.of();
    }

    @Override
    public boolean hasStandingRisks() {
        return true;
    }

    @Override
    public StepRole role() {
        return StepRole.FILE;
    }

    @Override
    public List<AccessChange> accessIfFound() {
        return LineAccess.ofUnread(path);
    }

    /** One that decides about the content also decides that the file exists, which is all that {@code force: no} asks. */
    @Override
    public Set<Object> decisions() {
        Set<Object> all = Forecastable.super.decisions();
        all.add(FilesSource.attributes(path));
        return all;
    }

    @Override
    public Resource unvalidated() {
        return new FileResource(path, wanted, attributes, absent, null, secret, existing);
    }
}
