package dev.suil.internal.host;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Bytes;
import dev.suil.resource.Sh;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Joins several scripts into one, and splits its output into their answers. */
public final class Sections {

    private Sections() {}

    /**
     * The joined script. It is a single command group: if only a part of it arrives, it is a syntax error and does
     * nothing.
     *
     * @param mark a random word that starts the lines between the answers
     */
    public static String script(String mark, List<Section> sections) {
        StringBuilder script = new StringBuilder()
                .append("{\nm=")
                .append(mark)
                .append("\n")
                .append(HostPrograms.CHOICE)
                .append(Bundled.script(Sections.class, "sections.sh"));
        List<List<Section>> lanes = new ArrayList<>();
        for (Section section : sections) {
            if (lanes.isEmpty() || section.aside()) {
                lanes.add(new ArrayList<>());
            }
            lanes.get(lanes.size() - 1).add(section);
        }
        // The parts of a pipeline run at the same time. Each prints its own answers, and then those of the later lanes.
        for (int lane = lanes.size() - 1; lane >= 0; lane--) {
            script.append(lanes.size() == 1 ? "" : "{\n").append(calls(lanes.get(lane)));
            script.append(lane < lanes.size() - 1 ? "cat\n" : "");
            script.append(lanes.size() == 1 ? "" : lane > 0 ? "} |\n" : "}\n");
        }
        return script.append("}\n").toString();
    }

    /** Only the last sections of a lane share its shell, so that no other script sees their variables. */
    private static String calls(List<Section> lane) {
        StringBuilder calls = new StringBuilder();
        boolean shared = true;
        for (int i = lane.size() - 1; i >= 0; i--) {
            shared &= lane.get(i).shares();
            calls.insert(
                    0, (shared ? "shared " : "section ") + Sh.quote(lane.get(i).script()) + "\n");
        }
        return calls.toString();
    }

    /**
     * Splits the output of the joined script into answers.
     *
     * @throws IOException if an answer is missing or invalid
     */
    public static List<Answer> answers(String mark, List<Section> sections, byte[] output) throws IOException {
        String text = new String(output, StandardCharsets.ISO_8859_1); // one character per byte
        List<Answer> answers = new ArrayList<>();
        int at = 0;
        for (Section section : sections) {
            String before = mark + " begin\n";
            String after = "\n" + mark + " end ";
            int begin = text.indexOf(before, at);
            int from = begin + before.length();
            int end = begin < 0 ? -1 : text.indexOf(after, from);
            int line = end < 0 ? -1 : text.indexOf('\n', end + after.length());
            if (line < 0) {
                throw new IOException(Messages.text("Sections.shellEnded", section.name()));
            }
            String status = text.substring(end + after.length(), line);
            if (!status.matches("[0-9]{1,3}")) {
                throw new IOException(Messages.text("Sections.invalidStatus", section.name()));
            }
            answers.add(new Answer(section, Integer.parseInt(status), Bytes.of(Arrays.copyOfRange(output, from, end))));
            at = line;
        }
        return answers;
    }
}
