package dev.suil.internal.types.compose;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.CustomRollback;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The secrets of an application. They are a resource of their own, so that a plan can show the diff of the compose
 * file. Only root can enter their folder. All can read the files, because a container mounts them with their mode.
 */
record ComposeSecrets(ComposeProject project, ComposeSettings settings, Map<String, Bytes> values, Set<String> envFiles)
        implements Warns, CustomRollback {

    /** An assignment in which a compose program takes {@code $} for the start of a variable. */
    private static final Pattern EXPANDED =
            Pattern.compile("\\s*(export\\s+)?[\\w.-]+=(?!\\s*').*(?<![$\\\\])\\$[A-Za-z_].*");

    @Override
    public List<String> warningsOfSecrets() {
        return values.keySet().stream().flatMap(this::expanded).toList();
    }

    /** A message for each line of the secret {@code name} in which a compose program may see a variable. */
    private Stream<String> expanded(String name) {
        Bytes value = envFiles.contains(name) ? values.get(name) : null;
        List<String> lines = value == null
                ? List.of()
                : new String(value.toArray(), StandardCharsets.UTF_8).lines().toList();
        return IntStream.range(0, lines.size())
                .filter(i -> EXPANDED.matcher(lines.get(i)).matches())
                .mapToObj(i -> Messages.text("ComposeSecrets.expanded", i + 1, name));
    }

    /** Docker Compose 2 is known to cut the value. What other programs do depends on their version. */
    private void refuseExpanded(String name, Facts facts) {
        Optional<String> line = expanded(name).findFirst();
        if (line.isPresent()
                && facts.get(ComposeResource.PROGRAM)
                && facts.get(project.program()) == ComposeLimit.Program.OTHER) {
            throw new PlanException(line.get());
        }
    }

    @Override
    public ResourceId id() {
        return new ResourceId("compose", project.name() + "/secrets");
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        List<Resource> parts = new ArrayList<>(List.of(project.directory(), directory()));
        values.forEach((name, value) -> parts.add(file(name, value)));
        Set<Fact<?, ?>> reads = Parts.reads(parts);
        reads.add(project.state());
        if (!Collections.disjoint(envFiles, values.keySet())) {
            reads.addAll(List.of(ComposeResource.PROGRAM, project.program()));
        }
        return reads;
    }

    @Override
    public Footprint footprint() {
        Footprint all = Footprint.of(
                Claim.path(project.folder()).shared(), Claim.path(path("")).shared());
        for (String name : values.keySet()) {
            all = all.and(Claim.path(path(name)));
        }
        return all.removed(Removal.NONE).and(project.containers());
    }

    @Override
    public List<Need> needs() {
        return project.needs();
    }

    @Override
    public Operation rollback() {
        return project.rollback();
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Parts parts = new Parts(facts, force)
                .add("", ComposeProject.silently(project.directory().work(facts, false)))
                .add("folder", directory());
        values.forEach((name, value) -> {
            Work file = file(name, value).work(facts, force);
            if (file.changes(StepChange.Aspect.CONTENT)) {
                refuseExpanded(name, facts);
            }
            parts.add(name, hidden(file));
        });
        Work plan = parts.plan();
        if (plan.operations().isEmpty()) {
            return plan;
        }
        Operation begin = project.operation(
                Messages.text("ComposeSecrets.begin", project.name()),
                settings,
                Bundled.script(ComposeSecrets.class, "compose-secrets.sh"));
        ComposeState outdated = facts.get(project.state()).outdated();
        return new Parts(facts, force)
                .add("", new Work(List.of(), List.of(begin), Map.of(project.state(), outdated)))
                .add("", plan)
                .plan();
    }

    /** A value is a secret here even if the data has it in plain text. */
    private static Work hidden(Work plan) {
        List<StepChange> changes = plan.changes().stream()
                .filter(change -> change.content() != null || change.from() != null)
                .map(change -> change.aspect() == StepChange.Aspect.CONTENT
                        ? StepChange.of(StepChange.Aspect.CONTENT, "content", null, Message.of("ComposeSecrets.hidden"))
                        : change)
                .toList();
        return new Work(changes, plan.operations(), plan.predicted());
    }

    private DirectoryResource directory() {
        return DirectoryResource.of(path(""), new Attributes("root", null, "0700"));
    }

    private FileResource file(String name, Bytes value) {
        return FileResource.of(path(name), value, new Attributes(null, null, "0644"));
    }

    private String path(String name) {
        return project.folder() + "/secrets" + (name.isEmpty() ? "" : "/" + name);
    }

    @Override
    public Map<String, Object> fields(Map<String, Object> item) {
        Map<String, Object> fields = new LinkedHashMap<>(item);
        fields.keySet().retainAll(Set.of("secrets", "folder", "engine"));
        return fields;
    }
}
