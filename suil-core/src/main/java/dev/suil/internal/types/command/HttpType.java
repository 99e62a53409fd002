package dev.suil.internal.types.command;

import dev.suil.internal.secret.Addresses;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.fields.Check;
import dev.suil.resource.Command;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.Optional;

@Description(
        "Waits until a web address answers as declared. The request is sent from the node. The next resources come after that.")
record HttpType(
        String url,

        @Description("The status of the response, or a list of valid ones. Default: 200.")
        Optional<List<String>> status,

        @Description("A string that the response must contain.")
        Optional<String> contains,

        @Description(WaitForType.TIMEOUT) Optional<Long> timeout)
        implements ResourceType {

    HttpType {
        if (!url.matches("https?://[!-~]+")) {
            throw new BadResource(Messages.text("HttpType.invalidUrl", url));
        }
        for (String one : status.orElse(List.of())) {
            if (!one.matches("[1-5][0-9]{2}")) {
                throw new BadResource(Messages.text("HttpType.invalidStatus", one));
            }
        }
        contains.ifPresent(text -> Check.noNul(List.of(text)));
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        return List.of(new WaitForResource(
                // Hosts and records store the id.
                new ResourceId("http", Addresses.hasCredentials(url) ? Addresses.bare(url) : url),
                new Command(List.of(probe()), true),
                timeout.orElse(WaitForType.SECONDS),
                List.of("curl", "wget")));
    }

    /** Stored digests cover the strings in this method. Only the script files can be edited. */
    private String probe() {
        List<String> valid = status.orElse(List.of("200"));
        return "url=" + Sh.quote(url) + " text=" + Sh.quote(contains.orElse("")) + " body= nl='\n'\n"
                + Bundled.script(HttpType.class, "http-ask.sh")
                + "case ${is%% *} in " + String.join("|", valid) + ") ;; *)\n"
                + "  echo \"it answers with ${is% }, not with " + String.join(" or ", valid) + "\"; exit 1 ;;\nesac\n"
                + Bundled.script(HttpType.class, "http-contains.sh");
    }
}
