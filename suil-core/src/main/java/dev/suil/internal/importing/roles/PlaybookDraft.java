package dev.suil.internal.importing.roles;

import dev.suil.ImportedModule;
import dev.suil.OsFacts;
import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.problem.Problem;
import dev.suil.resource.Bytes;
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
        EARLY_HANDLER
    }

    /**
     * One draft.
     *
     * @param files by their path in the workspace
     * @param defaults the role defaults of each module that reads the data
     * @param modules the modules of each host, in order
     * @param overrides each host's variables from plays and role parameters
     * @param read the variables that tasks read
     */
    public record Result(
            Map<String, Bytes> files,
            Map<String, Map<String, Value>> defaults,
            Map<String, List<String>> modules,
            Map<String, Map<String, Value>> overrides,
            Set<String> read,
            List<ImportedModule> report,
            Map<Remark, Set<Origin>> remarks) {}

    final ProjectFiles files;
    final TargetSystems systems;
    final List<ImportedHost> hosts;
    final SecretSyntax syntax;
    final CompiledTexts texts = new CompiledTexts();
    final SharedVariables shared = new SharedVariables();

    /** Whether the project has {@code hash_behaviour = merge}. */
    final boolean mergesMappings;

    /** The variables that a role or the inventory computes with an expression. */
    final Set<String> calculated = new HashSet<>();

    /** How the index is updated before the packages of a role, if an earlier task of any play does that. */
    final Map<String, Map<String, Object>> indexUpdates = new HashMap<>();

    private final List<Path> playbooks;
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
            boolean mergesMappings) {
        this.mergesMappings = mergesMappings;
        this.playbooks = playbooks;
        this.files = files;
        this.hosts = hosts;
        this.systems = systems;
        this.syntax = syntax;
    }

    /** @throws SuilException if a file is invalid, includes itself, or is outside the project */
    public Result draft() {
        for (boolean settled = false; !settled; ) {
            Map<List<Origin>, String> before = Map.copyOf(rejected);
            int updates = indexUpdates.size();
            remarks.clear();
            modules = new DraftModules(new Plays(this).read(playbooks));
            if (shared.update()) {
                rejected.keySet().retainAll(before.keySet()); // their cause may be gone
            } else {
                settled = rejected.size() == before.size() && updates == indexUpdates.size();
            }
        }
        Map<String, Map<String, Value>> overrides = new HashMap<>();
        hosts.forEach(host -> overrides.put(host.name(), shared.overrides(host.name())));
        return new Result(
                modules.files(),
                modules.defaults(shared),
                modules.byHost(),
                overrides,
                shared.namesRead(),
                modules.report(),
                remarks);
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
