package dev.suil.internal.types.service;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.ResourceType.BadResource;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Checks the schedule of a cron job. cron ignores a whole file if it has a single error, and reports it only in its
 * log.
 */
final class CronSchedule {

    private static final Pattern WORD =
            Pattern.compile("@(reboot|yearly|annually|monthly|weekly|daily|midnight|hourly)");
    private static final List<Field> FIELDS = List.of(
            new Field("minute", 0, 59, List.of()),
            new Field("hour", 0, 23, List.of()),
            new Field("day", 1, 31, List.of()),
            new Field(
                    "month",
                    1,
                    12,
                    List.of("", "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")),
            new Field("weekday", 0, 7, List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat")));

    private CronSchedule() {}

    /** Checks and returns {@code schedule}, which is five fields or a word such as {@code @daily}. */
    static String checked(String schedule) {
        if (WORD.matcher(schedule).matches()) {
            return schedule;
        }
        String[] fields = schedule.split("[ \\t]+", -1);
        if (fields.length != FIELDS.size()) {
            throw new BadResource(Messages.text("CronSchedule.invalid", schedule));
        }
        for (int i = 0; i < fields.length; i++) {
            FIELDS.get(i).check(fields[i]);
        }
        return schedule;
    }

    /** One of the five fields: a list of {@code *}, {@code n} or {@code n-n}, each with an optional {@code /step}. */
    private record Field(String name, int first, int last, List<String> names) {

        void check(String text) {
            for (String part : text.split(",", -1)) {
                String[] range = part.split("/", 2);
                String[] ends = range[0].split("-", 2);
                int from = value(ends[0]);
                int to = value(ends[ends.length - 1]);
                boolean good = range[0].equals("*") || from >= first && from <= to && to <= last;
                if (!good || range.length == 2 && !range[1].matches("[1-9][0-9]{0,2}")) {
                    throw new BadResource(Messages.text("CronSchedule.invalidField", text, name, first, last));
                }
            }
        }

        /** The number that {@code text} contains or names; -1 if it is not valid. */
        private int value(String text) {
            return text.matches("[0-9]{1,2}") ? Integer.parseInt(text) : names.indexOf(text.toLowerCase(Locale.ROOT));
        }
    }
}
