package dev.suil.ssh.internal.git;

import dev.suil.internal.files.CheckoutGaps;
import dev.suil.internal.files.DiskFolder;
import dev.suil.internal.files.Revision;
import dev.suil.internal.state.ledger.Revisions;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.git.GitProgram.GitException;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The checkout from which a run starts. All nodes of the run share it, so Git is asked each question once. A revision is
 * {@code COMMIT:CONTENT}, or {@code COMMIT:CONTENT::CHECKOUT} if there were uncommitted changes. The content
 * is missing if it is not known. A mark is {@code REVISION#N}: the history had that content for the Nth time.
 * That tells a revert from the state that it restores. A host also stores {@link Patches} after the content and a colon.
 */
public final class GitCheckout implements Revisions {

    /** A host keeps this many revisions of an object: the first, and the latest ones. */
    private static final int KEPT = 4;

    /** In the revision that was applied last, this precedes one that it replaced without having it. */
    private static final String INSTEAD = "~";

    /** Ends the mark of something that only the uncommitted changes have, not the commit below them. */
    private static final String BY_EDIT = "#edit";

    private final Revision revision;
    private final Path workspace;
    private final CheckoutHistory history;
    private final CheckoutGaps gaps;
    private final OlderSubmodules olderSubmodules;

    /** Tells this checkout from all others. */
    private final String place;

    private final Map<String, Boolean> older = new HashMap<>();
    private final Map<String, Optional<byte[]>> files = new HashMap<>();
    private final Map<String, Boolean> patched = new HashMap<>();
    private @Nullable Head head;
    private @Nullable String stored;
    private @Nullable Set<String> amended;
    private @Nullable Set<String> ancestors;
    private @Nullable Boolean shallow;
    private final Map<List<String>, List<String>> contents = new HashMap<>();

    /**
     * @param commit null if the workspace has none, or Git has failed
     * @param error Git's message; null if it has not failed
     */
    private record Head(
            @Nullable WorkspaceCommit commit,
            String revision,
            boolean tracked,
            @Nullable String error) {}

    /** @param machine the name of this machine */
    public GitCheckout(Revision revision, String machine, ChildEnvironment children) {
        GitProgram git = GitProgram.offline(children);
        this.revision = revision;
        this.workspace = revision.folder();
        this.history = new CheckoutHistory(revision.folder(), git);
        this.gaps = new CheckoutGaps(revision, new GitFromProgram(children));
        this.olderSubmodules = new OlderSubmodules(revision.folder(), gaps, git);
        this.place = CheckoutHistory.digest(
                machine + " " + revision.root().toAbsolutePath().normalize());
    }

    public Revision revision() {
        return revision;
    }

    public CheckoutGaps gaps() {
        return gaps;
    }

    /** The commit of what the workspace has read; empty if it has none, or Git fails. */
    public synchronized Optional<WorkspaceCommit> commit() {
        return Optional.ofNullable(head().commit());
    }

    private Head head() {
        if (head == null) {
            head = read();
        }
        return head;
    }

    private Head read() {
        try {
            CheckoutHistory.State state =
                    isInRepository() ? history.of(revision).orElse(null) : null;
            if (state == null) {
                return new Head(null, "", false, null);
            }
            WorkspaceCommit commit = state.commit();
            return new Head(
                    commit,
                    commit.id() + ":" + state.content() + (commit.dirty() ? "::" + place : ""),
                    state.tracked(),
                    null);
        } catch (GitException e) {
            return new Head(null, "", false, e.getMessage());
        }
    }

    /** The revision with its patches. Only a host that does not know the revision yet needs them. */
    private String stored() {
        if (stored == null) {
            String own = head().revision();
            String summary = "";
            try {
                summary =
                        head().tracked() ? new Patches(history).summary(Revisions.commit(own), isUncommitted(own)) : "";
            } catch (GitException e) {
                // A partial clone may lack the older files. The commit and its content are still recognised.
            }
            stored = summary.isEmpty() ? own : own.replaceFirst("(?=::)|$", ":" + summary);
        }
        return stored;
    }

    /** Saves starting Git. */
    private boolean isInRepository() {
        try {
            return DiskFolder.isReal(workspace)
                    && Stream.iterate(workspace.toRealPath(), Objects::nonNull, Path::getParent)
                            .anyMatch(folder -> Files.exists(folder.resolve(".git")));
        } catch (IOException e) {
            return true;
        }
    }

    @Override
    public synchronized Optional<String> whyUnseen(List<String> revisions) {
        if (revisions.isEmpty()) {
            return Optional.empty();
        }
        try {
            for (String revision : revisions) {
                if (hasCommitOrContent(revision)) {
                    return Optional.empty();
                }
            }
            if (hasPatches(revisions)) {
                return Optional.empty();
            }
            String last = revisions.get(revisions.size() - 1);
            if (hasCommit() && isShallow()) {
                return Optional.of(Messages.text("GitCheckout.shallow", shown(last)));
            }
            return Optional.of(
                    isUncommitted(last)
                            ? Messages.text("GitCheckout.uncommitted")
                            : Messages.text("GitCheckout.lacks", shown(last)));
        } catch (GitException e) {
            return Optional.of(Messages.text("GitCheckout.failed", e.getMessage()));
        }
    }

    @Override
    public synchronized boolean hasApplied(List<String> revisions) {
        try {
            for (String revision : hasCommit() ? revisions : List.<String>of()) {
                if (revision.endsWith("::" + place) || times(revision) > 0) {
                    return true;
                }
            }
            return hasPatches(revisions);
        } catch (GitException e) {
            return false;
        }
    }

    @Override
    public synchronized List<String> declaring(List<String> revisions) {
        String own = head().revision();
        if (own.isEmpty()) {
            return head().error() == null ? List.of() : revisions;
        }
        return with("", revisions);
    }

    /** Adds this checkout, as a revision or a mark with this {@code ending}. */
    private List<String> with(String ending, List<String> revisions) {
        String own = head().revision() + ending;
        List<String> committed =
                revisions.stream().filter(one -> !isUncommitted(one)).toList();
        // A commit says more than uncommitted changes do, which any branch of their checkout can claim.
        if (isAmong(own, revisions) || isUncommitted(own) && !committed.isEmpty()) {
            return revisions;
        }
        List<String> all = new ArrayList<>(isUncommitted(own) ? revisions : committed);
        all.add(stored() + ending);
        all.subList(1, Math.max(1, all.size() - KEPT + 1)).clear();
        return List.copyOf(all);
    }

    @Override
    public synchronized Optional<Message> behind(String stored, Set<String> known) {
        String latest = stored.split(INSTEAD, -1)[0];
        // No commit says which submodules this checkout's own uncommitted work had.
        boolean own = latest.endsWith("::" + place) || isAmong(head().revision(), List.of(latest));
        return lacking(stored, known)
                .or(() -> own ? Optional.empty() : olderSubmodules.thanIn(Revisions.commit(latest)));
    }

    private Optional<Message> lacking(String stored, Set<String> known) {
        String latest = stored.split(INSTEAD, -1)[0];
        String commit = Revisions.commit(latest);
        try {
            if (latest.isEmpty()
                    || hasCommitOrContent(latest) && !isLaterRevert(latest, known)
                    || hasPatches(List.of(latest))
                    || isAmended(latest)) {
                return Optional.empty();
            } else if (!isUncommitted(latest) || !hasCommitOrContent(commit)) {
                return Optional.of(Message.of("GitCheckout.behind", shown(latest)));
            }
            // A later commit probably has those changes.
            return commit().filter(own -> own.id().equals(commit))
                    .map(own -> Message.of("GitCheckout.behindUncommitted", shown(latest)));
        } catch (GitException e) {
            return Optional.of(Message.of("GitCheckout.failed", e.getMessage()));
        }
    }

    @Override
    public synchronized boolean isOutdated(String latest, Set<String> known) {
        String own = head().revision();
        return !isUncommitted(own)
                && !isAmong(own, Stream.of(latest.split(INSTEAD, -1)).skip(1).toList())
                && lacking(latest, known).isPresent()
                && (isAmong(own, known) || isOlderThan(latest));
    }

    /** Whether {@code latest} came after this checkout, and only has the content of one of its earlier commits. */
    private boolean isLaterRevert(String latest, Set<String> known) throws GitException {
        String own = head().revision();
        return !isUncommitted(latest)
                && !content(latest).equals(content(own))
                && !descendsFrom(latest)
                && (isAmong(own, known) || isOlderThan(latest));
    }

    @Override
    public synchronized String applied(String latest) {
        String own = head().revision();
        String[] parts = latest.split(INSTEAD, -1);
        if (head().error() != null || isOlderThan(latest) || isAmong(own, List.of(parts[0]))) {
            return latest;
        }
        return Stream.of(parts)
                .filter(earlier -> !own.isEmpty() && lacking(earlier, Set.of()).isPresent())
                .findFirst()
                .map(displaced -> stored() + INSTEAD + displaced)
                .orElseGet(this::stored);
    }

    @Override
    public synchronized Optional<byte[]> file(String commit, String path) {
        return files.computeIfAbsent(
                commit + ":" + path, any -> hasCommit() ? history.file(commit, path) : Optional.empty());
    }

    @Override
    public boolean hasCommit() {
        return commit().isPresent();
    }

    @Override
    public synchronized List<String> marking(List<String> marks) {
        String own = head().revision();
        try {
            for (String mark : marks) {
                if (!isUncommitted(mark) && descendsFrom(mark)) {
                    return marks;
                }
            }
            return with("#" + (times(own) + (isUncommitted(own) ? 1 : 0)), marks);
        } catch (GitException e) {
            return with("", marks);
        }
    }

    @Override
    public synchronized List<String> firstMarks(String latest) {
        String mark = marking(List.of()).get(0);
        try {
            boolean byEdit =
                    isUncommitted(mark) && contentsAfter(List.of()).indexOf(content(latest.split(INSTEAD, -1)[0])) == 0;
            return List.of(byEdit ? mark + BY_EDIT : mark);
        } catch (GitException e) {
            return List.of(mark);
        }
    }

    @Override
    public synchronized boolean includes(List<String> marks, List<String> earlier) {
        try {
            for (String mark : marks) {
                String[] parts = mark.split("#", 3);
                int needed = parts.length > 1 && parts[1].matches("[0-9]{1,9}") ? Integer.parseInt(parts[1]) : 1;
                if (hasCommit()
                        && (isOwn(parts[0])
                                || times(parts[0]) >= needed
                                        && contentsAfter(earlier).contains(content(parts[0])))) {
                    return true;
                }
            }
            return hasPatches(marks);
        } catch (GitException e) {
            return false;
        }
    }

    @Override
    public synchronized boolean mayInclude(List<String> marks) {
        try {
            for (String mark : marks) {
                if (descendsFrom(mark)
                        && !(mark.endsWith(BY_EDIT) && head().revision().startsWith(Revisions.commit(mark)))) {
                    return true;
                }
            }
            return isShallow() || marks.isEmpty() || includes(marks, List.of());
        } catch (GitException e) {
            return true;
        }
    }

    /** How often the history of this checkout had the content of the revision. */
    private int times(String revision) throws GitException {
        return Collections.frequency(contentsAfter(List.of()), content(revision));
    }

    private List<String> contentsAfter(List<String> revisions) throws GitException {
        List<String> known = contents.get(revisions);
        if (known == null) {
            known = history.earlierContents(
                    Revisions.commit(head().revision()),
                    revisions.stream().map(Revisions::commit).toList());
            contents.put(revisions, known);
        }
        return known;
    }

    /** Whether the revision is a commit in the history of this checkout, or its own uncommitted work. */
    private boolean isOwn(String revision) throws GitException {
        return isUncommitted(revision)
                ? revision.endsWith("::" + place) && !isOlderThan(revision)
                : descendsFrom(revision);
    }

    private boolean hasCommitOrContent(String revision) throws GitException {
        WorkspaceCommit own = head().commit();
        String error = head().error();
        if (error != null) {
            throw new GitException(error);
        } else if (own == null) {
            return false;
        } else if (isOwn(revision)) {
            return true;
        }
        return isUncommitted(revision)
                ? descendsFrom(revision) && contentsAfter(List.of(revision)).contains(content(revision))
                : times(revision) > 0;
    }

    private boolean descendsFrom(String revision) throws GitException {
        String commit = Revisions.commit(revision);
        return commit.equals(Revisions.commit(head().revision())) || ancestors().contains(commit);
    }

    private Set<String> ancestors() throws GitException {
        if (ancestors == null) {
            ancestors = history.ancestors(Revisions.commit(head().revision()));
        }
        return ancestors;
    }

    private boolean isShallow() throws GitException {
        if (shallow == null) {
            shallow = history.isShallow();
        }
        return shallow;
    }

    /** Whether the history of this checkout has all the changes of one of the revisions or marks. */
    private boolean hasPatches(List<String> revisions) throws GitException {
        for (String revision : revisions) {
            String summary = Revisions.patches(revision);
            if (!summary.isEmpty() && hasCommit() && !patched.containsKey(summary)) {
                patched.put(
                        summary, new Patches(history).isIn(summary, Revisions.commit(head().revision()), ancestors()));
            }
            if (patched.getOrDefault(summary, false)) {
                return true;
            }
        }
        return false;
    }

    private boolean isAmended(String revision) throws GitException {
        if (amended == null) {
            amended = hasCommit() ? history.amendedTo(ancestors()) : Set.of();
        }
        return !isUncommitted(revision) && amended.contains(Revisions.commit(revision));
    }

    private static boolean isAmong(String own, Collection<String> revisions) {
        return revisions.stream().map(Revisions::withoutPatches).anyMatch(own::equals);
    }

    private static String content(String revision) {
        return revision.substring(revision.indexOf(':') + 1).split(":", 2)[0];
    }

    /** Whether Git knows that the revision is newer. */
    private boolean isOlderThan(String revision) {
        String other = Revisions.commit(revision);
        return commit().filter(own -> other.matches("[0-9a-f]{40,64}") && !other.equals(own.id()))
                .map(own -> older.computeIfAbsent(other, newer -> history.isOlder(own.id(), newer)))
                .orElse(false);
    }

    private static boolean isUncommitted(String revision) {
        return revision.contains("::");
    }

    private static String shown(String revision) {
        return new WorkspaceCommit(Revisions.commit(revision), false).toString();
    }
}
