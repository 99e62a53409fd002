package dev.suil.internal.plan.effect;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.DeclaredNode;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.Accounts;
import dev.suil.internal.types.service.CronResource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the cron jobs that cannot run, because their user or cron itself is missing. If a step of the plan may bring what
 * is missing, the judgement waits until the apply is over.
 */
public final class CronJobs {

    /** Something that a job needs, and the message if it is missing. */
    private record Lack(Desired.Item job, Fact<?, ?> fact, String text) {

        boolean isIn(Facts facts) {
            return facts.has(fact)
                    && (facts.get(fact) instanceof Accounts.Entry user
                            ? !user.exists()
                            : facts.get(fact).equals(false));
        }
    }

    private final Outlook<?> outlook;
    private final NodeWork due;
    private final List<Lack> lacks = new ArrayList<>();

    public CronJobs(Outlook<?> outlook, NodeWork due, DeclaredNode declared) {
        this.outlook = outlook;
        this.due = due;
        for (Desired.Item item : in(outlook.modules())) {
            ((CronResource) Outlook.shown(item))
                    .user()
                    .ifPresent(user -> lacks.add(new Lack(
                            item,
                            user,
                            Messages.text("CronJobs.noUser", user.key().account()))));
            // A simulated host is not expected to run anything.
            if (declared.probe().machine().simulated() == null) {
                lacks.add(new Lack(item, CronResource.DAEMON, Messages.text("CronJobs.noDaemon")));
            }
        }
        lacks.removeIf(lack -> !lack.isIn(outlook.now()));
    }

    static List<Desired.Item> in(List<Desired> desired) {
        return Outlook.items(desired.stream().filter(Desired::touched))
                .filter(item -> Outlook.shown(item) instanceof CronResource job && job.runs())
                .toList();
    }

    List<Flaw> inPlan() {
        return flaws(lacks.stream().filter(lack -> !mayCome(lack)));
    }

    /** What the jobs lacked at the time of the plan, and still lack in {@code known}, although a step may have brought it. */
    public Set<Fact<?, ?>> readsAfterApply(Facts known) {
        return open(known).map(Lack::fact).collect(Collectors.toSet());
    }

    /** Judges the jobs that waited for the apply. The refusals are about those that it has written. */
    public ItemEffects afterApply(Facts now) {
        return ItemEffects.of(flaws(open(now)));
    }

    private Stream<Lack> open(Facts facts) {
        return lacks.stream().filter(lack -> lack.isIn(facts) && mayCome(lack));
    }

    private List<Flaw> flaws(Stream<Lack> found) {
        return found.map(lack -> outlook.flaw(lack.job(), lack.text(), null)).toList();
    }

    /** A package or a command can bring anything. A handler or a service can connect a directory of users. */
    private boolean mayCome(Lack lack) {
        if (outlook.changes().stream().anyMatch(change -> change.work().unforeseen())) {
            return true;
        }
        return lack.fact().key() instanceof Accounts.Key user
                && (due.modules().stream().anyMatch(module -> !module.handlers().isEmpty())
                        || due.resources().stream()
                                .anyMatch(step -> step.id().equals(new ResourceId("user", user.account()))
                                        || step.unsettles().contains(lack.fact())
                                        || step.declared().resource().edits().contains("/etc/nsswitch.conf")
                                        || step.declared().resource().fills().contains("/etc/nsswitch.conf")));
    }
}
