package dev.suil.internal.module;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.module.declared.ItemProblem;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.support.problem.OwnCode;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.RunAs;
import dev.suil.internal.types.fields.ReadContent;
import dev.suil.internal.types.remark.Remark;
import dev.suil.internal.workspace.Names;
import dev.suil.resource.Fact;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import dev.suil.resource.ResourceType.BadResource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The resources that the items of a module declare for a node.
 *
 * @param resources receives the resources
 * @param problems receives the problems
 * @param path the path of the items in their file; null if they are declared in Java
 * @param fromData the fields of the items whose values the data decides
 */
public record ResourceList(
        NodeContext node,
        ModuleContent content,
        List<DeclaredResource> resources,
        Problems problems,
        @Nullable KeyPath path,
        Set<String> fromData) {

    private static final Pattern USER = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]*\\$?");

    private static final List<String> GUARDS = List.of("creates", "removes", "unless", "only_if", "triggers");

    /** Whether {@code text} is a valid name for a user to run operations as. */
    public static boolean isUser(String text) {
        return USER.matcher(text).matches();
    }

    /**
     * Adds the resources of an item.
     *
     * @param place the item's location; null if it is not known
     * @param about the value of the key that names the type
     * @param given the other fields, and the {@link ItemOptions}
     */
    public void add(
            TypeRecord type,
            @Nullable Origin place,
            Value about,
            Map<String, Value> given,
            Optional<String> as,
            List<String> notifies,
            boolean optional) {
        boolean confidential = content.variables().confidential();
        Problems wrong = new Problems();
        try {
            KeyPath item = path == null ? KeyPath.ROOT : path;
            Map<String, Value> written = new LinkedHashMap<>(given);
            written.keySet().retainAll(ItemOptions.keys(type));
            ItemOptions options = ItemOptions.of(written, item, confidential || path == null, wrong);
            Map<String, Value> fields = new LinkedHashMap<>(given);
            fields.keySet().removeAll(written.keySet());
            if (options.once()
                    && type.name().equals("command")
                    && GUARDS.stream().noneMatch(fields::containsKey)) {
                // The host's record is enough to know that it is done.
                fields.put("triggers", new Texts.Rendered(List.of("once"), true, about.origin()).value());
            }
            String source = type.name().equals("directory") && fields.get("source") instanceof Scalar name
                    ? "files/" + name.text()
                    : null;
            ModuleFiles seen = source != null
                            && Names.isFilePath(source)
                            && content.folder().files().isIgnored(source)
                    ? new WithoutFiles(content)
                    : content;
            for (ResourceType one : type.bind(about, fields, place, item, confidential || path == null, wrong)) {
                ReadContent files = new ReadContent(seen, content.folder().isJob());
                List<Resource> made = answer(one, "resources", one.resources(node, files));
                if (source != null && node.host() instanceof OfflineHost host) {
                    host.copies()
                            .add(new OfflineHost.Copy(
                                    source, made.stream().map(Resource::id).toList()));
                }
                for (Resource resource : made) {
                    tryOut(resource);
                    Resource declared = as.map(user -> as(resource, user)).orElse(resource);
                    resources.add(new DeclaredResource(
                            declared,
                            notifies,
                            optional,
                            place,
                            options.once(),
                            options.retries(),
                            options.title(),
                            new ItemFields(
                                    declared, one, files.read(), fromData, other -> other.resources(node, seen))));
                }
            }
        } catch (BadResource e) {
            refused(type, place, e, confidential);
        } catch (Exception | Error e) {
            if (!OwnCode.threw(e)) {
                throw e;
            }
            problems.add(OwnCode.ofItem(type.name() + (confidential ? "" : " " + about), place, confidential, e)
                    .withNode(node.name()));
        }
        wrong.list()
                .forEach(problem ->
                        problems.add(path == null ? problem.withPath(null).withPlace(place) : problem));
    }

    /** Adds a resource that Java code has created. */
    public void add(Resource resource, List<String> notifies, @Nullable Origin place) {
        boolean confidential = content.variables().confidential();
        OwnCode.call(() -> confidential ? resource.id().type() : resource.id(), place, confidential, () -> {
            tryOut(resource);
            return resources.add(ItemFields.declare(resource, notifies, place));
        });
    }

    /** Asks a custom resource all that needs no host. It then fails here, where its item is known, or never. */
    private static void tryOut(Resource resource) {
        if (resource instanceof BuiltInResource) {
            return;
        }
        answer(resource, "id", resource.id());
        answer(resource, "notifies", resource.notifies());
        answer(resource, "needs", resource.needs());
        answer(resource, "removes", resource.removes());
        answer(resource, "declaredRisks", resource.declaredRisks());
        for (Fact<?, ?> fact : answer(resource, "reads", resource.reads())) {
            answer(fact.source(), "name", fact.source().name());
            fact.source().dependsOnAnything();
        }
        answer(resource, "footprint", resource.footprint());
    }

    private static <T> T answer(Object asked, String method, @Nullable T answer) {
        if (answer == null) {
            throw new BadResource(
                    Messages.text("ResourceList.returnedNull", asked.getClass().getName(), method));
        }
        return answer;
    }

    private static Resource as(Resource resource, String user) {
        return resource instanceof Remark remark ? remark.as(user) : new RunAs(resource, user);
    }

    private void refused(TypeRecord type, @Nullable Origin place, BadResource e, boolean confidential) {
        if (!e.problems().isEmpty()) {
            e.problems().forEach(problem -> problems.add(ModuleContent.placed(problem, place)));
            return;
        }
        // the message comes from the resource type, and may contain a value
        String message = confidential
                ? Messages.text("ResourceList.hiddenReason", type.name())
                : (path == null ? type.name() + ": " : "") + e.getMessage();
        problems.add(ItemProblem.at(place, path == null ? null : path.child(type.name()), message)
                .withHint(confidential ? Messages.text("ResourceList.hiddenReasonHint") : null));
    }
}
