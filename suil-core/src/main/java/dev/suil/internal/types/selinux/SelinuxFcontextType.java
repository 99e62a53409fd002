package dev.suil.internal.types.selinux;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

@Description("The SELinux type of the paths that match a regular expression, such as `/srv/www(/.*)?`. Existing files"
        + " that match are labelled again.")
record SelinuxFcontextType(
        String pattern,

        @Description("The type, such as `httpd_sys_content_t`. Required unless `absent`.")
        Optional<String> type,

        @Description(
                value = "Only paths of one kind: `file`, `directory`, `link`, `socket` or `pipe`. Default: all.",
                withAbsent = true)
        Optional<String> only,

        @Description("Remove the host's own rule, so that the policy decides again. Default: no.")
        boolean absent)
        implements ResourceType {

    private static final Map<String, String> LETTERS =
            Map.of("file", "f", "directory", "d", "link", "l", "socket", "s", "pipe", "p");

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        if (!pattern.matches("/[!-~]*")) {
            throw new BadResource(Messages.text("SelinuxFcontextType.invalidPattern", pattern));
        } else if (pattern.matches(".+/")) {
            throw new BadResource(Messages.text("SelinuxFcontextType.endsWithSlash", pattern));
        }
        try {
            Pattern.compile(pattern);
        } catch (PatternSyntaxException e) {
            throw new BadResource(Messages.text("SelinuxFcontextType.notRegular", pattern, e.getDescription()));
        }
        String letter = only.isEmpty() ? "all" : LETTERS.get(only.get());
        if (letter == null) {
            throw new BadResource(Messages.text("SelinuxFcontextType.invalidKind", only.orElse("")));
        }
        SelinuxKey key = new SelinuxKey(SelinuxKey.FILES, pattern, letter);
        return List.of(new SelinuxSetting(key, SelinuxKey.type(type, absent, "httpd_sys_content_t")));
    }
}
