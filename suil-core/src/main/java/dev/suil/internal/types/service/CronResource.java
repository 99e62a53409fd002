package dev.suil.internal.types.service;

import dev.suil.internal.step.ChangeFacts;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.types.base.Attributes;
import dev.suil.internal.types.base.BuiltInResource;
import dev.suil.internal.types.base.PathAttributes;
import dev.suil.internal.types.file.FileResource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A cron job, in its own file under {@code /etc/cron.d}. */
public record CronResource(FileResource file) implements BuiltInResource {

    private static final String FOLDER = "/etc/cron.d/";

    /** The user and the program in the line of a job. */
    private static final Pattern JOB = Pattern.compile("(?m)^(?:@\\w+|[\\d*]\\S*(?: +\\S+){4}) +(\\S+) +([\\w./+-]*)");

    /** A job to remove. */
    static CronResource absent(String name) {
        return new CronResource(FileResource.absent(FOLDER + name));
    }

    /** A job whose file contains {@code text}. cron ignores files that others can write to. */
    public static CronResource of(String name, String text) {
        return new CronResource(FileResource.of(FOLDER + name, Bytes.of(text), new Attributes("root", "root", "0644")));
    }

    @Override
    public ResourceId id() {
        return new ResourceId("cron", file.path().substring(FOLDER.length()));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return file.reads();
    }

    @Override
    public Footprint footprint() {
        return file.footprint();
    }

    @Override
    public Resource confidential() {
        return file.absent()
                ? this
                : new CronResource(new FileResource(
                        file.path(), file.content(), new Attributes("root", "root", "0600"), false, null, true));
    }

    @Override
    public Set<String> uses() {
        Bytes content = file.content();
        Matcher job = JOB.matcher(content == null ? "" : new String(content.toArray(), StandardCharsets.UTF_8));
        return job.find() ? Set.of("user " + job.group(1), "program " + job.group(2), "program cron") : Set.of();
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
        return file.work(facts, force);
    }

    /** The file that holds it is suil's own. */
    @Override
    public ChangeFacts describe(StepChange change, ChangeFacts usual, List<StepChange> changes) {
        return usual.with(ChangeFacts.Trait.IMPLIED, change.isAttributeOfNewPath());
    }
}
