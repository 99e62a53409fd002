package dev.suil.cli.command;

import dev.suil.ImportedInventory;
import dev.suil.cli.render.Columns;
import dev.suil.internal.support.text.Messages;
import java.util.Comparator;
import java.util.List;

/** The end of {@code suil import ansible --playbook}: the modules, their gaps, the remaining roles, and the next command. */
record DraftSummary(ImportedInventory roles) {

    /** The maximum number of gaps shown for a module without {@code -v}. */
    private static final int SHOWN = 5;

    String text(boolean all) {
        List<String> modules = roles.modules();
        if (modules.isEmpty()) {
            return (roles.added() ? "" : "\n" + Messages.text("DraftSummary.nothing") + "\n") + remaining();
        }
        StringBuilder text = new StringBuilder("\n");
        List<String> complete =
                modules.stream().filter(module -> roles.gaps(module).isEmpty()).toList();

        text.append(Messages.text(
                        "DraftSummary.drafted",
                        Messages.count(modules.size(), "module"),
                        Messages.count(modules.stream().mapToInt(roles::tasks).sum(), "task")))
                .append('\n');
        text.append(
                complete.isEmpty()
                        ? ""
                        : "  " + Messages.text("DraftSummary.complete", String.join(", ", complete)) + "\n");
        modules.stream()
                .filter(module -> !roles.gaps(module).isEmpty())
                .sorted(Comparator.comparing(module -> blocking(module) == 0))
                .forEach(module -> text.append(gaps(module, all)));
        return text + remaining() + "\n"
                + (modules.stream().anyMatch(module -> blocking(module) > 0)
                        ? Messages.text("DraftSummary.closeGaps")
                        : Messages.text("DraftSummary.prove"))
                + "\n";
    }

    private long blocking(String module) {
        return roles.gaps(module).stream()
                .filter(ImportedInventory.Note::blocking)
                .count();
    }

    private String count(String module) {
        long blocking = blocking(module);
        String gaps = Messages.count(roles.gaps(module).size(), "gap");
        return roles.gaps(module).isEmpty()
                ? Messages.text("DraftSummary.noGap")
                : Messages.text("DraftSummary.blocking", gaps, blocking == 0 ? "none" : Long.toString(blocking));
    }

    private String gaps(String module, boolean all) {
        List<ImportedInventory.Note> gaps = roles.gaps(module);
        return "  " + gaps.get(0).file() + ": " + count(module) + "\n"
                + Columns.of(gaps.stream()
                        .limit(all ? gaps.size() : SHOWN)
                        .map(gap -> List.of(
                                "    " + gap.place().file() + ":" + gap.place().line(),
                                gap.blocking() ? gap.hint() : Messages.text("DraftSummary.notBlocking", gap.hint())))
                        .toList())
                + (all || gaps.size() <= SHOWN
                        ? ""
                        : "    " + Messages.text("DraftSummary.more", gaps.size() - SHOWN) + "\n");
    }

    private String remaining() {
        return roles.remaining().isEmpty()
                ? ""
                : "\n" + Messages.text("DraftSummary.remaining") + "\n"
                        + Columns.of(roles.remaining().stream()
                                .map(module -> List.of(
                                        "  " + module, Messages.count(roles.tasks(module), "task"), count(module)))
                                .toList());
    }
}
