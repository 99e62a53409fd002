package dev.suil.internal.plan.warn;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.facts.Accounts;
import dev.suil.internal.types.service.CronResource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceId;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Warns of cron jobs whose user is missing. If a step of the plan may create the user, the warning waits for the apply. */
public record CronUsers(NodePlanner.Result planned) {

    private record Job(ResourceId id, Fact<Accounts.Key, Accounts.Entry> user) {

        boolean lacksUser(Facts facts) {
            return facts.has(user) && !facts.get(user).exists();
        }

        String warning() {
            return Messages.text(
                    "PlanWarnings.warning",
                    id,
                    Messages.text("CronUsers.noUser", user.key().account()));
        }
    }

    Stream<String> inPlan() {
        return withoutUser().filter(job -> !mayGetUser(job)).map(Job::warning);
    }

    /** The users that the apply may have created, and that {@code known} still lacks. */
    public Set<Fact<?, ?>> readsAfterApply(Facts known) {
        return stillWithoutUser(known).<Fact<?, ?>>map(Job::user).collect(Collectors.toSet());
    }

    public Stream<String> afterApply(Facts now) {
        return stillWithoutUser(now).map(Job::warning);
    }

    private Stream<Job> stillWithoutUser(Facts facts) {
        return withoutUser().filter(job -> mayGetUser(job) && job.lacksUser(facts));
    }

    private Stream<Job> withoutUser() {
        return planned.desired().stream()
                .filter(Desired::touched)
                .flatMap(module -> module.resources().stream())
                .flatMap(item -> BuiltInResource.innermost(item.declared().resource()) instanceof CronResource cron
                        ? cron.user().map(user -> new Job(item.id(), user)).stream()
                        : Stream.empty())
                .filter(job -> job.lacksUser(planned.facts()));
    }

    private boolean mayGetUser(Job job) {
        ResourceId user = new ResourceId("user", job.user().key().account());
        return planned.due().resources().stream()
                .anyMatch(step -> step.id().equals(user) || step.unsettles().contains(job.user()));
    }
}
