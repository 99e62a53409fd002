package dev.suil.cli.command;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.ImportedModule;
import dev.suil.ImportedRoles;
import dev.suil.cli.render.Columns;
import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;

/** The end of {@code suil import ansible --playbook}: the modules, their gaps, the remaining roles, and the next command. */
record DraftSummary(ImportedRoles roles) {

    /** The maximum number of gaps shown for a module without {@code -v}. */
    private static final int SHOWN = 5;

    String text(boolean all) {
        List<ImportedModule> modules = roles.project().modules();
        if (modules.isEmpty()) {
            return (roles.added() ? "" : "\n" + Messages.text("DraftSummary.nothing") + "\n") + remaining();
        }
        StringBuilder text = new StringBuilder("\n");
        List<String> complete = modules.stream()
                .filter(module -> module.gaps().isEmpty())
                .map(ImportedModule::name)
                .toList();
        text.append(Messages.text(
                        "DraftSummary.drafted",
                        Messages.count(modules.size(), "module"),
                        Messages.count(
                                modules.stream().mapToInt(ImportedModule::tasks).sum(), "task")))
                .append('\n');
        text.append(
                complete.isEmpty()
                        ? ""
                        : "  " + Messages.text("DraftSummary.complete", String.join(", ", complete)) + "\n");
        modules.stream()
                .filter(module -> !module.gaps().isEmpty())
                .sorted(Comparator.comparing(module -> blocking(module) == 0))
                .forEach(module -> text.append(gaps(module, all)));
        return text + remaining() + "\n"
                + (modules.stream().anyMatch(module -> blocking(module) > 0)
                        ? Messages.text("DraftSummary.closeGaps")
                        : Messages.text("DraftSummary.prove"))
                + "\n";
    }

    private long blocking(ImportedModule module) {
        return module.gaps().stream().filter(roles.blocking()::contains).count();
    }

    private String count(ImportedModule module) {
        long blocking = blocking(module);
        String gaps = Messages.count(module.gaps().size(), "gap");
        return module.gaps().isEmpty()
                ? Messages.text("DraftSummary.noGap")
                : Messages.text("DraftSummary.blocking", gaps, blocking == 0 ? "none" : Long.toString(blocking));
    }

    private String gaps(ImportedModule module, boolean all) {
        List<ImportedModule.Gap> gaps = module.gaps();
        return "  " + gaps.get(0).target().file() + ": " + count(module) + "\n"
                + Columns.of(gaps.stream()
                        .limit(all ? gaps.size() : SHOWN)
                        .map(gap -> List.of(
                                "    " + gap.place().file() + ":" + gap.place().line(),
                                roles.blocking().contains(gap)
                                        ? gap.reason()
                                        : Messages.text("DraftSummary.notBlocking", gap.reason())))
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
                                        "  " + module.name(), Messages.count(module.tasks(), "task"), count(module)))
                                .toList());
    }

    void write(JsonGenerator json) throws IOException {
        json.writeArrayFieldStart("modules");
        for (ImportedModule module : roles.project().modules()) {
            json.writeStartObject();
            json.writeStringField("name", module.name());
            json.writeNumberField("tasks", module.tasks());
            json.writeArrayFieldStart("gaps");
            for (ImportedModule.Gap gap : module.gaps()) {
                json.writeStartObject();
                json.writeStringField("file", gap.place().file());
                json.writeNumberField("line", gap.place().line());
                json.writeStringField("reason", gap.reason());
                json.writeStringField("target", gap.target().file());
                json.writeNumberField("target_line", gap.target().line());
                json.writeBooleanField("blocking", roles.blocking().contains(gap));
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("remaining");
        for (ImportedModule module : roles.remaining()) {
            json.writeStartObject();
            json.writeStringField("name", module.name());
            json.writeNumberField("tasks", module.tasks());
            json.writeNumberField("gaps", module.gaps().size());
            json.writeNumberField("blocking", blocking(module));
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
