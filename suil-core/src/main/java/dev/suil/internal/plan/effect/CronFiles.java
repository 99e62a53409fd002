package dev.suil.internal.plan.effect;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.write.PathScript;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the declared files that cron skips for their content or mode. */
final class CronFiles {

    private static final Pattern TABLE = Pattern.compile("/etc/(crontab|cron[.]d/[\\w-]+)");
    private static final Pattern SCRIPT = Pattern.compile("/etc/cron[.](hourly|daily|weekly|monthly)/[\\w-]+");
    private static final String SCHEDULE = "\\h*(@\\w+|[\\d*]\\S*(\\h+\\S+){4})\\h+";
    private static final Pattern JOB = Pattern.compile(SCHEDULE + "\\S+\\h+\\S.*");
    /** A path in the place of the user, as in a user's own crontab. */
    private static final Pattern WITHOUT_USER = Pattern.compile("(?m)^" + SCHEDULE + "/");

    private CronFiles() {}

    static List<Flaw> in(Outlook<?> outlook) {
        List<Flaw> flaws = new ArrayList<>();
        for (Desired.Item item : outlook.planned()) {
            if (Outlook.shown(item) instanceof FileResource file && file.path().startsWith("/etc/cron")) {
                String path = file.path();
                String text = UnreadFiles.text(item.declared().fields().get("content"));
                if (TABLE.matcher(path).matches()
                        && JOB.matcher(text.substring(text.lastIndexOf('\n') + 1))
                                .matches()) {
                    flaws.add(outlook.flaw(item, Messages.text("CronFiles.lastLine"), PathScript.name(path)));
                } else if (TABLE.matcher(path).matches()
                        && WITHOUT_USER.matcher(text).find()) {
                    flaws.add(outlook.flaw(item, Messages.text("CronFiles.noUser"), PathScript.name(path)));
                } else if (SCRIPT.matcher(path).matches()
                        && text.startsWith("#!")
                        && !item.declared().fields().containsKey("mode")
                        && outlook.afterApply(path)
                                .filter(then -> (then.mode() & 0111) == 0)
                                .isPresent()) {
                    flaws.add(outlook.flaw(item, Messages.text("CronFiles.notExecutable"), null));
                }
            }
        }
        return flaws;
    }
}
