package dev.suil.internal.types.file;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Fetched;
import dev.suil.internal.types.contract.IdleFields;
import dev.suil.internal.types.contract.OwnerFields;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.fields.ContentFields;
import dev.suil.internal.types.file.FileResource.Existing;
import dev.suil.internal.types.write.FileContent;
import dev.suil.resource.Command;
import dev.suil.resource.Description;
import dev.suil.resource.Mode;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Optional;

@Description("A regular file. Without content, an existing file keeps its content and a new file is empty.")
public record FileType(
        String path,
        ContentFields content,
        @Description(Fetched.URL) Optional<String> url,

        @Description("The digest of the file at `url`: `sha256:`, `sha512:`, `sha1:` or `md5:` and hex digits, or the"
                + " address of a list of digests: `sha256:https://example.com/SHA256SUMS`. Default: none.")
        Optional<String> checksum,

        @Description("`no` writes the content only if the file is missing; owner, group and mode are set anyway."
                + " Default: yes.")
        Optional<Boolean> force,

        @Description("If the path is a link, manage the file that it points to. Default: no.")
        boolean follow,

        OwnerFields owner,

        @Description(
                "The mode. Default: unchanged; `0644` for a new file, `0600` if it contains a secret, or as for the"
                        + " original if `url` is a file on the node.")
        Optional<Mode> mode,

        @Description(VALIDATE) Optional<Command> validate,

        @Description(
                "`no` keeps the file when it leaves the data, even with [pruning](pruning.md). Use it for a password"
                        + " that kept data needs. Default: yes.")
        Optional<Boolean> prune,

        @Description("Remove the file. Default: no.") boolean absent,

        @Description(
                value = "With `absent`: if the path is a directory, remove it with its content. Default: no.",
                withAbsent = true)
        boolean recurse)
        implements ResourceType, IdleFields {

    public static final String VALIDATE =
            "A command that must succeed on the new file before it is put in place. `%s` is the path"
                    + " of the new file.";

    public FileType {
        path = Check.pathBelowRoot(path);
        checkValidate(validate);
    }

    public static void checkValidate(Optional<Command> validate) {
        if (validate.isPresent() && validate.get().words().stream().noneMatch(word -> word.contains("%s"))) {
            throw new BadResource(Messages.text("FileType.missingPlaceholder"));
        }
    }

    @Override
    public List<Idle> idleFields() {
        return IdleFields.because(recurse && !absent, Messages.text("FileType.idleRecurse"), "absent");
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        return List.of(absent ? FileResource.absent(path, recurse) : present(files));
    }

    private Resource present(ModuleFiles files) {
        FileContent given = content.ofAnySize(files).map(GivenContent::new).orElse(null);
        Fetched fetched = url.map(
                        from -> new Fetched(from, Fetched.checksum(checksum).orElse("")))
                .orElse(null);
        if (given != null && fetched != null) {
            throw new BadResource(Messages.text("FileType.conflictingSources"));
        } else if (fetched == null && checksum.isPresent()) {
            throw new BadResource(Messages.text("FileType.checksumNeedsUrl"));
        }
        FileContent wanted = given != null ? given : fetched;
        if (wanted == null && (validate.isPresent() || force.isPresent())) {
            throw new BadResource(
                    Messages.text("FileType.missingContent", validate.isPresent() ? "validate" : "force"));
        }
        boolean keep = !force.orElse(true);
        boolean once = fetched != null && fetched.isFetchedOnce();
        return new FileResource(
                path,
                wanted,
                owner.attributes(mode),
                false,
                validate.orElse(null),
                false,
                new Existing(keep || once, follow, !prune.orElse(true), keep && once ? true : null, null, null));
    }
}
