package dev.suil.internal.types.service;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.IdleFields;
import dev.suil.internal.types.fields.Check;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

@Description("A cron job, in its own file in `/etc/cron.d`. The value is the name of that file.")
record CronType(
        String name,

        @Description("The shell command, on one line. A `%` needs no backslash.")
        Optional<String> command,

        @Description(value = "The user that runs it. Default: root.", withAbsent = true)
        Optional<String> user,

        @Description("The time: `30 4 * * 1-5`, or a word such as `@daily`. Replaces the next five fields.")
        Optional<String> schedule,

        @Description("The minutes. Default: `*`.") Optional<String> minute,
        @Description("The hours. Default: `*`.") Optional<String> hour,
        @Description("The days of the month. Default: `*`.") Optional<String> day,
        @Description("The months. Default: `*`.") Optional<String> month,
        @Description("The days of the week. Default: `*`.") Optional<String> weekday,

        @Description(
                "Variables for the job, as a mapping or as lines of `NAME=value`. cron does not expand `$NAME` in them, so suil refuses that.")
        Optional<Map<String, String>> environment,

        @Description("Keep the job in its file, but commented out, so that it does not run. Default: no.")
        boolean disabled,

        @Description(
                value = "The name under which Ansible wrote this job into the crontab of `user`. Default: none.",
                withAbsent = true,
                single = true)
        Optional<String> ansibleName,

        @Description("Remove the job. Default: no.") boolean absent)
        implements ResourceType, IdleFields {

    /** Another word after a dollar sign is more likely a part of a password or a pattern. */
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:[A-Z_][A-Z0-9_]+\\b|\\{[A-Za-z_]\\w*})");

    private static final Pattern PASSWORD_HASH = Pattern.compile("\\$(?:\\d\\w?|y|apr1|argon2\\w+)\\$");

    CronType {
        // YAML's > and | end the text with a line break.
        command = command.map(line -> line.replaceFirst("\n\\z", ""));
        if (!name.matches("[A-Za-z0-9_][A-Za-z0-9_-]*")) {
            throw new BadResource(Messages.text("CronType.invalidName", name));
        } else if (ansibleName.orElse("").chars().anyMatch(c -> c == '\n' || c == '\r' || c == '\0')) {
            throw new BadResource(Messages.text("CronType.multilineName"));
        }
    }

    @Override
    public List<Idle> idleFields() {
        List<Idle> idle = new ArrayList<>();
        environment.orElse(Map.of()).forEach((variable, value) -> {
            Matcher used = VARIABLE.matcher(value);
            if (used.find() && !PASSWORD_HASH.matcher(value).lookingAt()) {
                idle.add(new Idle(Messages.text("CronType.notExpanded", used.group(), variable), List.of(), variable));
            }
        });
        return idle;
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        Check.family(Messages.text("CronType.jobs"), node, "debian", "redhat", "suse", "arch");
        CronResource job = absent ? CronResource.absent(name) : CronResource.of(name, text(node));
        return List.of(
                new CronResource(job.file(), ansibleName.map(this::inAnsible).orElse(null)));
    }

    private CronResource.InAnsible inAnsible(String entry) {
        Set<String> variables = environment.orElse(Map.of()).keySet();
        String line = absent || !variables.isEmpty()
                ? null
                : (disabled ? "#" : "") + when().replaceAll("[ \\t]+", " ") + " " + command.orElseThrow();
        return new CronResource.InAnsible(new AnsibleEntry(account(), entry), line, List.copyOf(variables));
    }

    private String account() {
        return Check.account(Messages.text("Check.user"), user.orElse("root"));
    }

    private String text(NodeContext node) {
        String line = command.orElseThrow(() -> new BadResource(Messages.text("CronType.jobNeedsCommand")));
        if (line.chars().anyMatch(c -> c == '\n' || c == '\0')) {
            throw new BadResource(Messages.text("CronType.multilineCommand"));
        }
        CronSyntax syntax =
                new CronSyntax(environment.orElse(Map.of()), node.os().family().equals("debian"));
        StringBuilder text = new StringBuilder("# managed by suil\n").append(syntax.variables());
        return text.append(disabled ? "# " : "")
                .append(when())
                .append(' ')
                .append(account())
                .append(' ')
                .append(syntax.command(line))
                .append('\n')
                .toString();
    }

    private String when() {
        List<Optional<String>> times = List.of(minute, hour, day, month, weekday);
        boolean anyTime = times.stream().anyMatch(Optional::isPresent);
        if (schedule.isPresent() && anyTime) {
            throw new BadResource(Messages.text("CronType.conflictingSchedules"));
        } else if (schedule.isEmpty() && !anyTime) {
            throw new BadResource(Messages.text("CronType.jobNeedsSchedule"));
        }
        return CronSchedule.checked(schedule.map(String::strip)
                .orElseGet(() -> times.stream().map(time -> time.orElse("*")).collect(Collectors.joining(" "))));
    }
}
