package dev.suil.internal.importer.inventory;

import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.internal.importer.playbook.ImportedHost;
import dev.suil.internal.importer.playbook.PlaybookDraft;
import dev.suil.internal.importer.playbook.ProjectFiles;
import dev.suil.internal.importer.playbook.TargetSystems;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives the hosts of an inventory to the draft of their playbooks. */
public final class RoleDrafts {

    /** The playbooks to import, with the options for them. */
    public record Request(
            List<Path> playbooks, List<String> roles, List<String> systems, Map<String, String> environment) {}

    private RoleDrafts() {}

    static PlaybookDraft of(
            AnsibleImport.Source source,
            Project project,
            SourceFiles files,
            List<ImportedHost> hosts,
            PlaybookDraft.Workspace workspace) {
        Request request = source.roles();
        AnsibleSettings settings = project.configuration();
        List<Path> folders = Stream.concat(
                        Stream.of(project.root()),
                        request.playbooks().stream().flatMap(file -> Stream.ofNullable(file.getParent())))
                .toList();
        ProjectFiles readable = new ProjectFiles(
                files,
                folders,
                settings.searchPath(
                        "roles_path",
                        "~/.ansible/roles:/usr/share/ansible/roles:/etc/ansible/roles",
                        request.environment()),
                settings.searchPath(
                        "collections_path",
                        "~/.ansible/collections:/usr/share/ansible/collections",
                        request.environment()));
        return new PlaybookDraft(
                request.playbooks(),
                readable,
                hosts,
                TargetSystems.named(request.systems()),
                source.syntax(),
                settings.mergesMappings(),
                workspace);
    }

    static ImportedHost host(
            String name, List<String> groups, HostValues values, Map<String, Value> defaults, List<Origin> locked) {
        Map<String, Value> variables = new LinkedHashMap<>();
        Map<String, Value> connection = new LinkedHashMap<>();
        values.variables()
                .forEach((variable, value) ->
                        (ConnectionSettings.isSetting(variable) ? connection : variables).put(variable, value));
        Set<String> computed = new HashSet<>();
        for (int before = -1; before < computed.size(); ) {
            before = computed.size();
            variables.forEach((variable, value) -> {
                if (VariableData.templates(value, values)
                        .anyMatch(template -> isComputed(template, values, computed))) {
                    computed.add(variable);
                }
            });
        }
        String own = Stream.concat(Stream.of(name, Inventory.ALL), groups.stream())
                .map(Pattern::quote)
                .collect(Collectors.joining("|", ".*_vars/(", ")(/.*|\\.ya?ml|\\.json)?"));
        return new ImportedHost(
                name,
                groups,
                variables,
                computed,
                connection,
                defaults,
                locked.stream()
                        .map(Origin::file)
                        .filter(file -> file.matches(own))
                        .toList());
    }

    private static boolean isComputed(Scalar template, HostValues values, Set<String> computed) {
        Note.Kind note = values.of(template).note();
        return note == Note.Kind.EXPRESSION
                || note == Note.Kind.UNDEFINED
                || Interpolation.parse(template.text()).stream()
                        .flatMap(parts -> parts.paths().stream())
                        .anyMatch(path -> computed.contains(path.segments().get(0)));
    }

    static Note.Kind kind(PlaybookDraft.Remark remark) {
        return switch (remark) {
            case NO_HOSTS -> Note.Kind.NO_HOSTS;
            case ROLLOUT -> Note.Kind.ROLLOUT;
            case NOT_RUN -> Note.Kind.NOT_RUN;
            case OTHER_SYSTEM -> Note.Kind.OTHER_SYSTEM;
            case AS_ROOT -> Note.Kind.AS_ROOT;
            case OLDER_ANSIBLE -> Note.Kind.OLDER_ANSIBLE;
            case CERTIFICATE -> Note.Kind.CERTIFICATE;
            case ARCHIVE -> Note.Kind.ARCHIVE;
            case REPEATED_COMMAND -> Note.Kind.REPEATED_COMMAND;
        };
    }
}
