package dev.suil.internal.types.service;

import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.AdaptsToOthers;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.KeepsInUse;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.contract.PathAttributes;
import dev.suil.internal.types.facts.Accounts;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A cron job, in its own file under {@code /etc/cron.d}, unless Ansible has written the same job. */
public record CronResource(FileResource file, @Nullable InAnsible ansible)
        implements AdaptsToOthers, ExplainsSteps, KeepsInUse {

    private static final String FOLDER = "/etc/cron.d/";

    /** Whether a program that runs the jobs is installed. */
    public static final Fact<CommandCheck, Boolean> DAEMON = CommandChecks.holds(
            Messages.text("Needs.installed", "cron"),
            "command -v cron || command -v crond || [ -x /usr/sbin/cron ] || [ -x /usr/sbin/crond ]"
                    + " || command -v crontab || command -v supercronic");

    /** The user and the program in the line of a job. */
    private static final Pattern JOB = Pattern.compile("(?m)^(?:@\\w+|[\\d*]\\S*(?: +\\S+){4}) +(\\S+) +([\\w./+-]*)");

    /**
     * The job in a crontab that Ansible wrote.
     *
     * @param line the job as Ansible would write it; null if the entry cannot stay
     * @param variables the names of the variables that suil's file sets
     */
    record InAnsible(AnsibleEntry entry, @Nullable String line, List<String> variables) {}

    /** A job to remove. */
    static CronResource absent(String name) {
        return new CronResource(FileResource.absent(FOLDER + name), null);
    }

    /** A job whose file contains {@code text}. cron ignores files that others can write to. */
    public static CronResource of(String name, String text) {
        return new CronResource(
                FileResource.of(FOLDER + name, Bytes.of(text), new Attributes("root", "root", "0644")), null);
    }

    @Override
    public ResourceId id() {
        return new ResourceId("cron", file.path().substring(FOLDER.length()));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>(file.reads());
        if (ansible != null) {
            reads.add(ansible.entry().fact());
        }
        user().ifPresent(reads::add);
        return reads;
    }

    /** Whether the job is neither absent nor disabled. */
    public boolean runs() {
        return job().isPresent();
    }

    /** The fact about the user who runs the job; empty for root, and for a job that is absent or disabled. */
    public Optional<Fact<Accounts.Key, Accounts.Entry>> user() {
        return job().map(job -> job.group(1))
                .filter(name -> !name.equals("root"))
                .map(name -> Accounts.of(Accounts.Kind.USER, name));
    }

    private Optional<MatchResult> job() {
        return Optional.ofNullable(file.content())
                .flatMap(content -> JOB.matcher(new String(content.toArray(), StandardCharsets.UTF_8))
                        .results()
                        .findFirst());
    }

    @Override
    public Footprint footprint() {
        return ansible == null
                ? file.footprint()
                : file.footprint().and(ansible.entry().claim(file.absent()));
    }

    @Override
    public Resource confidential() {
        return file.absent()
                ? this
                : new CronResource(
                        new FileResource(
                                file.path(), file.content(), new Attributes("root", "root", "0600"), false, null, true),
                        ansible);
    }

    @Override
    public Set<String> uses() {
        return job().map(job -> Set.of("user " + job.group(1), "program " + job.group(2), "program cron"))
                .orElse(Set.of());
    }

    @Override
    public Map<String, Object> statedByOmission() {
        return Map.of("minute", "*", "hour", "*", "day", "*", "month", "*", "weekday", "*");
    }

    @Override
    public List<PathAttributes> pathAttributes() {
        return file.pathAttributes();
    }

    @Override
    public List<Need> needs() {
        return file.needs();
    }

    @Override
    public Work work(Facts facts, boolean force) {
        if (ansible == null) {
            return file.work(facts, force);
        }
        AnsibleEntries.State entry = facts.get(ansible.entry().fact());
        String line = ansible.line();
        if (line != null && entry.holds(line) && !file.isKnownToExist(facts)) {
            return Work.nothing();
        }
        Work work = new Parts(facts, force)
                .add("", file)
                .add("", ansible.entry().removal(facts))
                .plan();
        List<String> lost = new ArrayList<>(entry.variables());
        lost.removeAll(ansible.variables());
        return file.absent() || lost.isEmpty()
                ? work
                : work.withRisk(Message.of(
                        "CronResource.lostVariables",
                        String.join(", ", lost),
                        ansible.entry().user()));
    }

    /** The file that holds it is suil's own. */
    @Override
    public ChangeSummary describe(StepChange change, ChangeSummary usual, List<StepChange> changes) {
        return usual.with(ChangeSummary.Trait.IMPLIED, change.isAttributeOfNewPath());
    }
}
