package dev.suil.internal.types.compose;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.HostFacts;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.fields.ContentFields;
import dev.suil.resource.Bytes;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

@Description("An application of containers, declared by its compose file. The value is the name of the project.")
record ComposeType(
        String name,
        ContentFields content,

        @Description("Secrets by name. Each becomes the file `secrets/NAME` beside the compose file. Default: none.")
        Optional<Map<String, String>> secrets,

        @Description(
                value = "The folder of the compose file. Only root may write to it. Default: `/opt/compose/NAME`.",
                withAbsent = true)
        Optional<String> folder,

        @Description(
                value = "`docker` or `podman`. Default: the one that is installed, or `docker` if both are.",
                withAbsent = true)
        Optional<String> engine,

        @Description("Services that end when their work is done. Default: those that another service waits for with"
                + " `service_completed_successfully`.")
        Optional<List<String>> jobs,

        @Description("How many seconds the containers may take to become healthy. Default: 120.")
        Optional<Long> healthyWithin,

        @Description("Whether the old images may fail once a new one has run, so that suil must not roll back. Default:"
                + " yes if the new image can write to a volume.")
        Optional<Boolean> irreversible,

        @Description("Remove the containers, their networks and the compose file. Volumes stay. Default: no.")
        boolean absent)
        implements ResourceType {

    private static final long DEFAULT_SECONDS = 120;
    private static final long MOST_SECONDS = 86_400;

    ComposeType {
        if (!ComposeProject.NAME.matcher(name).matches()) {
            throw new BadResource(Messages.text("ComposeType.invalidName", name));
        } else if (!engine.orElse("docker").matches("docker|podman")) {
            throw new BadResource(Messages.text("ComposeType.invalidEngine", engine.orElseThrow()));
        } else if (healthyWithin.filter(time -> time < 1 || time > MOST_SECONDS).isPresent()) {
            throw new BadResource(Messages.text("ComposeType.invalidTime", MOST_SECONDS));
        } else if (folder.orElse("").chars().anyMatch(c -> c < ' ' || c == ':')) {
            throw new BadResource(Messages.text("ComposeType.invalidFolder"));
        }
        folder = folder.map(Check::pathBelowRoot);
        for (String secret : secrets.orElse(Map.of()).keySet()) {
            if (!ComposeFile.SERVICE.matcher(secret).matches()) {
                throw new BadResource(Messages.text("ComposeType.invalidSecret", secret));
            }
        }
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        ComposeProject project = new ComposeProject(name, folder.orElse("/opt/compose/" + name), engine.orElse(""));
        if (absent) {
            return List.of(new ComposeAbsent(project));
        }
        ComposeFile file = ComposeFile.of(
                project,
                content.bytes(files).orElseThrow(() -> new BadResource(Messages.text("ComposeType.missingFile"))));
        Set<String> ending = new TreeSet<>(file.jobs());
        for (String job : jobs.orElse(List.of())) {
            if (!file.services().containsKey(job)) {
                throw new BadResource(Messages.text("ComposeType.unknownJob", job));
            }
            ending.add(job);
        }
        Map<String, Bytes> values = new TreeMap<>();
        secrets.orElse(Map.of()).forEach((key, value) -> values.put(key, Bytes.of(value)));
        ComposeSettings settings = new ComposeSettings(
                List.copyOf(file.services().keySet()),
                List.copyOf(ending),
                List.copyOf(values.keySet()),
                healthyWithin.orElse(DEFAULT_SECONDS),
                irreversible.orElse(null));
        Resource containers = new ComposeResource(
                project, file, settings, HostFacts.init(node).equals("systemd"), false);
        return values.isEmpty()
                ? List.of(containers)
                : List.of(new ComposeSecrets(project, settings, values, file.secretsAsEnvFiles()), containers);
    }
}
