package dev.suil.internal.importer.playbook;

import dev.suil.OsFacts;
import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.problem.Problem;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The modules for a playbook. They are drafted again until nothing new is learned: which variables can be shared, and which
 * items suil itself refuses. Each refused item becomes a gap, so a draft is always valid.
 */
public final class PlaybookDraft {

    /** A part of the playbook that is no gap, but that the user should know about. */
    public enum Remark {
        NO_HOSTS,
        ROLLOUT,
        NOT_RUN,
        OTHER_SYSTEM,
        AS_ROOT,
        OLDER_ANSIBLE,
        REPEATED_COMMAND,
        CERTIFICATE,
        ARCHIVE
    }

    /** What the workspace has before the import. */
    public interface Workspace {

        /** Whether it has a module of this name. */
        boolean has(String module);

        /** Whether that module has the defaults of a role. */
        boolean hasDefaults(String module);

        /** Whether its {@code module.yaml} has this text. */
        boolean says(String module, String text);

        /** The modules of each play of a host, as an earlier import has found them. */
        Map<String, List<String>> plays(String host);

        /** Whether {@code vars} of a host can stand for this variable of a play. */
        boolean allows(String host, String play, String name, Value value);
    }

    final Workspace workspace;

    final ProjectFiles files;
    final TargetSystems systems;
    final List<ImportedHost> hosts;
    final SecretSyntax syntax;
    final CompiledTexts texts = new CompiledTexts();
    final SharedVariables shared;

    /** Whether the project has {@code hash_behaviour = merge}. */
    final boolean mergesMappings;

    /** The variables that a role or the inventory computes with an expression. */
    final Set<String> calculated = new HashSet<>();

    /** How the index is updated before the packages of a role, if an earlier task of any play does that. */
    final Map<String, Map<String, Object>> indexUpdates = new HashMap<>();

    private final List<Path> playbooks;
    private final Map<List<Object>, RoleInputs> inputs = new HashMap<>();
    private final Map<List<Origin>, String> rejected = new HashMap<>();
    private final Map<List<Origin>, Integer> validConditions = new HashMap<>();
    private final Map<Remark, Set<Origin>> remarks = new TreeMap<>();
    private DraftModules modules = new DraftModules(List.of());

    public PlaybookDraft(
            List<Path> playbooks,
            ProjectFiles files,
            List<ImportedHost> hosts,
            TargetSystems systems,
            SecretSyntax syntax,
            boolean mergesMappings,
            Workspace workspace) {
        this.workspace = workspace;
        this.shared = new SharedVariables(workspace);
        this.mergesMappings = mergesMappings;
        this.playbooks = playbooks;
        this.files = files;
        this.hosts = hosts;
        this.systems = systems;
        this.syntax = syntax;
    }

    /**
     * Drafts all roles.
     *
     * @throws SuilException if a file is invalid, includes itself, or is outside the project
     */
    public DraftedRoles draft() {
        for (boolean settled = false; !settled; ) {
            Map<List<Origin>, String> before = Map.copyOf(rejected);
            int updates = indexUpdates.size();
            int known = learned();
            remarks.clear();
            inputs.values().forEach(one -> one.handlers.clear());
            modules = new DraftModules(new Plays(this).read(playbooks));
            if (shared.update() || known != learned()) {
                rejected.keySet().retainAll(before.keySet()); // their cause may be gone
            } else {
                settled = rejected.size() == before.size() && updates == indexUpdates.size();
            }
        }
        return only(List.of());
    }

    /**
     * These roles of the last draft, with their dependencies; all for none.
     *
     * @throws SuilException if no play runs one of them
     */
    public DraftedRoles only(List<String> roles) {
        return new DraftedRoles(this, modules, roles);
    }

    private int learned() {
        return inputs.values().stream().mapToInt(RoleInputs::size).sum();
    }

    RoleInputs inputs(List<Object> key) {
        return inputs.computeIfAbsent(key, any -> new RoleInputs());
    }

    Map<Remark, Set<Origin>> remarks() {
        return remarks;
    }

    /** The systems on which to check a draft. */
    public List<OsFacts> typicalSystems() {
        return systems.typical();
    }

    /** Makes gaps of the items that cause these errors in the last draft. Returns whether there are new ones. */
    public boolean reject(List<Problem> errors) {
        List<Object> before = List.of(rejected.size(), Map.copyOf(validConditions));
        for (Problem error : errors) {
            for (DraftItem item : modules.causes(error)) {
                if (item.isGap()) {
                    validConditions.merge(
                            item.key(), Math.max(0, item.scope.clauses().size() - 1), Math::min);
                } else {
                    reject(item, modules.reason(error, item));
                }
            }
        }
        return !before.equals(List.of(rejected.size(), validConditions));
    }

    /** Makes the task of an item a gap in the next draft. */
    void reject(DraftItem item, String reason) {
        rejected.putIfAbsent(item.key(), reason);
    }

    /** @throws GapException if an earlier draft has shown that the task cannot be translated */
    void requireAccepted(AnsibleTask task, TaskScope scope) {
        String reason = rejected.get(DraftItem.key(task, scope));
        if (reason != null) {
            throw new GapException(reason);
        }
    }

    /** How many of its conditions a gap can keep, because the next one may be what suil refuses. */
    int validConditions(AnsibleTask task, TaskScope scope) {
        return validConditions.getOrDefault(DraftItem.key(task, scope), Integer.MAX_VALUE);
    }

    void remark(Remark kind, Origin place) {
        remarks.computeIfAbsent(kind, any -> new LinkedHashSet<>()).add(place);
    }
}
