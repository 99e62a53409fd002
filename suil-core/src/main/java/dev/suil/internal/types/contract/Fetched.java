package dev.suil.internal.types.contract;

import dev.suil.internal.secret.Addresses;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepChange.Aspect;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.CommandOutput;
import dev.suil.internal.types.facts.CommandOutput.Output;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.internal.types.fields.Checksum;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FileState.Type;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.FollowedFiles;
import dev.suil.internal.types.write.Effect;
import dev.suil.internal.types.write.FileContent;
import dev.suil.internal.types.write.NewContent;
import dev.suil.internal.types.write.PathScript;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceType.BadResource;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A file that the node downloads.
 *
 * @param url an https, http or ftp URL, or {@code file:///...} for a file on the node
 * @param checksum the expected checksum, as {@link Checksum#of} reads it; empty to accept any file
 */
public record Fetched(String url, String checksum) implements FileContent {

    /** The description of the field {@code url}. */
    public static final String URL =
            "The URL, which may have a secret. The node downloads it with curl or wget; `file:///...` is a file on the node.";

    /** The script line that reads the {@link #input}. */
    public static final String READ_INPUT =
            "IFS= read -r suil_private; IFS= read -r suil_url; IFS= read -r suil_list\n";

    /** The output of {@link #check} if the file matches the checksum. */
    private static final Output SAME = new Output("same\n");

    public Fetched {
        // The last form is how a public rendering shows a secret that is the whole address.
        if (!url.matches("(https?|ftp)://[!-~]+|file:///[!-~]+|(sha256|env):\\w+")) {
            throw new BadResource(Messages.text("Fetched.invalidUrl"));
        }
    }

    /** Reads the fields {@code url} and {@code checksum}, which are both required; empty without a {@code url}. */
    public static Optional<Fetched> of(Optional<String> url, Optional<String> checksum) {
        return url.map(from -> new Fetched(
                from, checksum(checksum).orElseThrow(() -> new BadResource(Messages.text("Fetched.missingChecksum")))));
    }

    public static Optional<String> checksum(Optional<String> field) {
        return field.map(text -> Checksum.of(text).toString());
    }

    /**
     * The start of the input of an operation that downloads it. An address can have a token, and other users of the host
     * can see a script.
     */
    public Bytes input() {
        return Bytes.of(String.join("\n", isPrivate() ? "yes" : "", url, list()) + "\n");
    }

    private String list() {
        return checksum.isEmpty() ? "" : Checksum.of(checksum).list();
    }

    private boolean isPrivate() {
        return Addresses.hasCredentials(url) || Addresses.hasCredentials(list());
    }

    /**
     * Script lines that download the content to {@code file}, a shell word. They need {@link #READ_INPUT} and
     * {@link OtherUsers#ENTER}.
     */
    public String script(String file) {
        String source = source();
        return (source == null
                        ? Checksum.get() + "suil_get \"$suil_url\""
                        : OtherUsers.FOLLOW + "suil_read " + Sh.quote(source))
                + " > " + file + "\n"
                + (checksum.isEmpty() ? "" : verify(checksum, file));
    }

    /** Script lines that fail if {@code file}, a shell word, has a different checksum. */
    public static String verify(String checksum, String file) {
        return Checksum.of(checksum).verify(file);
    }

    /** True if changes at the URL cannot be detected, so an existing file is not downloaded again. */
    public boolean isFetchedOnce() {
        return checksum.isEmpty() && source() == null;
    }

    /** Whether its checksum is the address of a list. */
    public boolean isListed() {
        return !checksum.isEmpty() && Checksum.of(checksum).isListed();
    }

    /** Differs for sources that can have other content. With a digest, another address is only a mirror. */
    public String identity() {
        return checksum.isEmpty() || isListed() ? (url + " " + checksum).strip() : checksum;
    }

    /** The path of the file, if it is on the node already. */
    private @Nullable String source() {
        return url.startsWith("file://") ? url.substring("file://".length()) : null;
    }

    /** Uses the file on the node that {@code url} names, if it names one. */
    public static Footprint origin(@Nullable String url) {
        return url != null && url.startsWith("file://")
                ? BuiltInResource.using(url.substring("file://".length()))
                : Footprint.NONE;
    }

    @Override
    public Footprint uses() {
        return origin(url);
    }

    @Override
    public FileKey key(String path) {
        return check(path).isPresent()
                ? FileKey.attributes(path)
                : FilesSource.digest(path).key();
    }

    @Override
    public Set<Fact<?, ?>> reads(String path) {
        Set<Fact<?, ?>> reads = new HashSet<>();
        original().ifPresent(reads::add);
        check(path).ifPresent(reads::add);
        return reads;
    }

    /**
     * The file that is copied, if it is on the node. Without a checksum, its digest decides whether it is copied again.
     */
    private Optional<Fact<FileKey, FileState>> original() {
        return Optional.ofNullable(source())
                .map(file -> checksum.isEmpty() ? FollowedFiles.digest(file) : FollowedFiles.attributes(file));
    }

    @Override
    public String newMode(Facts facts) {
        return original()
                .map(facts::get)
                .filter(file -> file.type() == Type.FILE)
                .map(file -> FileState.modeText(file.mode() & 0755))
                .orElse("0644");
    }

    /** Compares the file at {@code path} with a checksum that only the node can check. */
    private Optional<Fact<Command, Output>> check(String path) {
        if (checksum.isEmpty() || Checksum.of(checksum).sha256() != null) {
            return Optional.empty();
        }
        Checksum digest = Checksum.of(checksum);
        String addresses = !digest.isListed()
                ? ""
                : "suil_private=" + (Addresses.hasCredentials(list()) ? "yes" : "") + " suil_url="
                        + Sh.quote(Addresses.bare(url)) + " suil_list=" + Sh.quote(list()) + "\n";
        String script = addresses + digest.wanted() + "is=$(" + digest.algorithm() + "sum <" + Sh.quote(path)
                + ")\n[ \"${is%% *}\" != \"$wanted\" ] || echo same";
        return Optional.of(CommandOutput.of(new Command(List.of(script), true)));
    }

    @Override
    public List<Need> needs(String path) {
        List<Need> needs = new ArrayList<>(List.of(Needs.fetching(url)));
        check(path)
                .ifPresent(check -> needs.add(Need.of(
                        check,
                        answer -> answer.text() != null,
                        Messages.text(
                                "Checksum.digestNotFound",
                                Addresses.bare(list()),
                                Checksum.of(checksum).algorithm(),
                                PathScript.name(Addresses.bare(url))))));
        return needs;
    }

    @Override
    public Optional<StepChange> change(String path, FileState is, Facts facts) {
        String sha256 = sha256(facts);
        boolean same = check(path)
                .map(check -> facts.get(check).equals(SAME))
                .orElse(sha256 != null && sha256.equals(is.sha256()));
        if (same && is.exists()) {
            return Optional.empty();
        }
        String old = is.sha256() != null ? "sha256:" + is.sha256() : is.exists() ? "another" : null;
        String wanted = sha256 != null ? "sha256:" + sha256 : checksum.isEmpty() ? url : checksum;
        return Optional.of(StepChange.of(Aspect.CONTENT, "content", old, wanted));
    }

    /** The SHA-256 of the content; null if it is not known. */
    private @Nullable String sha256(Facts facts) {
        if (!checksum.isEmpty()) {
            return Checksum.of(checksum).sha256();
        }
        FileState file = original().map(facts::get).orElse(FileState.ABSENT);
        if (file.type() == Type.DIRECTORY || file.type() == Type.SPECIAL) {
            throw new PlanException(Messages.text("Fetched.notRegularFile", source()));
        }
        return file.sha256();
    }

    @Override
    public Operation write(Effect.PlacedFile file) {
        return file.with(new NewContent.Produced(READ_INPUT + script("\"$tmp\""), input()))
                .operation(Messages.text("Operation.fetch", file.path()));
    }

    @Override
    public FileState in(FileState file, Facts facts) {
        return new FileState(
                file.type(), file.mode(), file.owner(), file.group(), file.size(), sha256(facts), null, null);
    }

    @Override
    public Map<Fact<?, ?>, Object> predict(String path) {
        return check(path).map(check -> Map.<Fact<?, ?>, Object>of(check, SAME)).orElse(Map.of());
    }
}
