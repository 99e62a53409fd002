package dev.suil.cli.command;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.ImportedModule;
import dev.suil.cli.render.Columns;
import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.util.List;

/** The end of {@code suil import ansible --playbook}: the complete modules, the gaps, and the next command. */
final class DraftSummary {

    /** The maximum number of gaps shown for a module without {@code -v}. */
    private static final int SHOWN = 5;

    private DraftSummary() {}

    static String text(List<ImportedModule> modules, boolean all) {
        if (modules.isEmpty()) {
            return "\n" + Messages.text("DraftSummary.nothing") + "\n";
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
        for (ImportedModule module :
                modules.stream().filter(one -> !one.gaps().isEmpty()).toList()) {
            List<ImportedModule.Gap> gaps = module.gaps();
            text.append("  " + gaps.get(0).target().file() + ": " + Messages.count(gaps.size(), "gap") + "\n");
            text.append(Columns.of(gaps.stream()
                    .limit(all ? gaps.size() : SHOWN)
                    .map(gap -> List.of(
                            "    " + gap.place().file() + ":" + gap.place().line(), gap.reason()))
                    .toList()));
            text.append(
                    all || gaps.size() <= SHOWN
                            ? ""
                            : "    " + Messages.text("DraftSummary.more", gaps.size() - SHOWN) + "\n");
        }
        return text + "\n"
                + (complete.size() == modules.size()
                        ? Messages.text("DraftSummary.prove")
                        : Messages.text("DraftSummary.closeGaps"))
                + "\n";
    }

    static void write(List<ImportedModule> modules, JsonGenerator json) throws IOException {
        json.writeArrayFieldStart("modules");
        for (ImportedModule module : modules) {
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
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
