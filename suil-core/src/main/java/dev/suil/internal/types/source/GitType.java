package dev.suil.internal.types.source;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.IdleFields;
import dev.suil.internal.types.fields.Check;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Optional;
import java.util.Set;

@Description(
        "A Git work tree at a version of a repository, with its submodules. The value is the path of the" + " tree.")
record GitType(
        String path,

        @Description("The URL of the repository. Required unless `absent`.")
        Optional<String> repository,

        @Description("A branch, a tag or a full commit id. Default: `HEAD`, the default branch of the repository.")
        Optional<String> version,

        @Description(
                "Ask the repository at every run for the current commit of the version. Default: only for a branch.")
        Optional<Boolean> update,

        @Description("Overwrite files that were changed by hand. Default: no.")
        boolean force,

        @Description("Fetch only this version, with this number of commits of its history. Default: everything.")
        Optional<Long> depth,

        @Description("Also check out the submodules. Default: yes.")
        Optional<Boolean> submodules,

        @Description("For a repository over SSH: the path of the private key on the node. Default: the keys of the"
                + " user who runs git.")
        Optional<String> keyFile,

        @Description("For a repository over SSH: accept and remember the key of a host that this user does not know"
                + " yet. A changed key is always refused. Default: no.")
        boolean acceptHostkey,

        @Description("Remove the tree with everything in it. Default: no.")
        boolean absent)
        implements ResourceType, IdleFields {

    GitType {
        path = Check.pathBelowRoot(path);
        if (depth.orElse(1L) < 1) {
            throw new BadResource(Messages.text("GitType.invalidDepth"));
        }
    }

    @Override
    public List<Idle> idleFields() {
        // A submodule can come over SSH even if its repository does not.
        boolean noSsh = !submodules.orElse(true) && repository.orElse("").matches("(https?|git|file)://.*|/.*");
        String field = keyFile.isPresent() ? "key_file" : "accept_hostkey";
        return IdleFields.because(
                noSsh && (keyFile.isPresent() || acceptHostkey),
                Messages.text("GitType.idleWithoutSsh", field),
                "repository",
                "submodules");
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        if (absent) {
            return List.of(new GitResource(path, "", "HEAD", false, false));
        }
        String url = repository.orElseThrow(() -> new BadResource(Messages.text("GitType.missingRepository")));
        if (url.startsWith("-") || !url.matches("[!-~]+") || url.startsWith("ext::")) {
            throw new BadResource(Messages.text("GitType.invalidUrl"));
        }
        String wanted = version.orElse("HEAD");
        if (!wanted.matches("[A-Za-z0-9_][A-Za-z0-9_./+@-]*") || wanted.contains("..") || wanted.contains("@{")) {
            throw new BadResource(Messages.text("GitType.invalidRevision", wanted));
        }
        GitResource.Fetch fetch = new GitResource.Fetch(
                depth.orElse(0L),
                submodules.orElse(true),
                keyFile.map(Check::path).orElse(null),
                acceptHostkey);
        return List.of(new GitResource(
                path,
                url,
                wanted,
                update.map(GitResource.Update::of).orElse(GitResource.Update.BRANCH),
                force,
                fetch,
                Set.of()));
    }
}
