package dev.suil.ssh.internal.engine.apply;

import dev.suil.internal.state.ledger.ChangeStatus;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.types.contract.Backups;
import dev.suil.resource.Backup;
import dev.suil.ssh.internal.engine.journal.Journal;
import dev.suil.ssh.internal.engine.journal.JournalEntry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A second try for a service that was down before the apply and does not start. It comes after the later changes that
 * notify the service, and the service's checks and handlers wait for it.
 *
 * @param start the change that starts the service
 * @param repair the last change that notifies it
 */
record SecondStart(Journal journal, HandlerUnits units, String service, JournalEntry start, PlannedResource repair) {

    /** @param parts the rest of the plan, beginning with the part that has failed */
    static List<SecondStart> after(ApplyFailure failure, List<ModuleWork> parts, Journal journal, HandlerUnits units) {
        List<SecondStart> found = new ArrayList<>();
        journal.entries()
                .forEach(start -> HandlerUnits.started(start)
                        .ifPresent(service -> parts.stream()
                                .flatMap(part -> part.resources().stream())
                                .filter(later -> journal.entry(later.id()).status() == ChangeStatus.PLANNED
                                        && later.notifies().stream()
                                                .flatMap(units::startedBy)
                                                .anyMatch(service::equals))
                                .reduce((first, last) -> last)
                                .map(repair -> new SecondStart(journal, units, service, start, repair))
                                .filter(second -> second.explains(failure))
                                .ifPresent(found::add)));
        return found;
    }

    private boolean explains(ApplyFailure failure) {
        @Nullable PlannedHandler handler = failure.handler();
        return handler != null
                ? starts(handler)
                : !failure.resources().isEmpty()
                        && failure.resources().stream()
                                .allMatch(id -> id.equals(start.id()) || needsService(journal.entry(id)));
    }

    private boolean starts(PlannedHandler handler) {
        return units.startedBy(handler.handler()).anyMatch(service::equals);
    }

    /** A check, or an object in a server, such as a database. A command keeps its place, because later changes may need it. */
    private boolean needsService(JournalEntry entry) {
        boolean inServer = entry.module().equals(start.module())
                && !entry.id().type().equals("command")
                && entry.footprint().claims().stream()
                        .noneMatch(claim -> claim.backup() instanceof Backups.Copy copy && copy != Backup.NOTHING);
        boolean checks = entry.isCheck()
                && (entry.module().equals(start.module())
                        || entry.module().equals(journal.entry(repair.id()).module()));
        return entry.number() > start.number()
                && entry.removal().isEmpty()
                && entry.resource().notifies().isEmpty()
                && (inServer || checks);
    }

    /** Returns the work that is left of {@code parts}, in the new order. */
    List<ModuleWork> reorder(List<ModuleWork> parts) {
        List<ModuleWork> reordered = new ArrayList<>();
        List<ModuleWork> waitingParts = new ArrayList<>();
        List<PlannedHandler> waitingHandlers = new ArrayList<>();
        List<PlannedResource> waitingStart = new ArrayList<>();
        for (ModuleWork part : parts) {
            List<PlannedResource> resources = part.resources().stream()
                    .filter(resource -> journal.entry(resource.id()).status() == ChangeStatus.PLANNED)
                    .toList();
            int end = endOfRepair(resources);
            List<PlannedResource> now = new ArrayList<>();
            List<PlannedResource> later = new ArrayList<>();
            for (PlannedResource resource : end < 0 ? resources : resources.subList(0, end)) {
                (resource.id().equals(start.id())
                                ? waitingStart
                                : needsService(journal.entry(resource.id())) ? later : now)
                        .add(resource);
            }
            waitingParts.add(new ModuleWork(part.module(), later, List.of()));
            List<PlannedHandler> handlers = new ArrayList<>();
            for (PlannedHandler handler : part.handlers()) {
                if (journal.handlers().stream().noneMatch(run -> run.handler().equals(handler))) {
                    (end >= 0 || starts(handler) || part.module().equals(start.module()) ? waitingHandlers : handlers)
                            .add(handler);
                }
            }
            if (end < 0) {
                reordered.add(new ModuleWork(part.module(), now, handlers));
                continue;
            }
            now.addAll(waitingStart);
            now.addAll(resources.subList(end, resources.size()));
            reordered.add(new ModuleWork(part.module(), now, waitingHandlers));
            List<ModuleWork> rest = parts.subList(reordered.size(), parts.size());
            reordered.addAll(waitingParts);
            reordered.addAll(rest);
            break;
        }
        return reordered;
    }

    /** The position after the repair and the changes that are sent with it; -1 if it is in another part. */
    private int endOfRepair(List<PlannedResource> resources) {
        int end = resources.stream().map(PlannedResource::id).toList().indexOf(repair.id()) + 1;
        while (end > 0 && end < resources.size() && resources.get(end).with() != null) {
            end++;
        }
        return end == 0 ? -1 : end;
    }
}
