package dev.suil.cli.interactive;

import dev.suil.cli.process.Terminal;
import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A list that the user filters by typing. Needs a terminal that sends each key immediately and can move its cursor. */
public final class FilteringPicker {

    private static final int SHOWN = 10;

    private final InputStream in;
    private final PrintStream out;
    private final Terminal.Size size;

    public FilteringPicker(InputStream in, PrintStream out, Terminal.Size size) {
        this.in = in;
        this.out = out;
        this.size = size;
    }

    /**
     * Returns the name of the one that the user chose of {@code choices}, which must not be empty; empty for none.
     *
     * @param what the word for one choice, such as {@code role}
     */
    public Optional<String> pick(String what, List<Choice> choices) {
        StringBuilder typed = new StringBuilder();
        List<Choice> left = choices;
        int chosen = 0;
        out.print(Messages.text("FilteringPicker.instructions"));
        int painted = paint(what, typed, left, chosen, choices.size());
        while (true) {
            Key key = read();
            switch (key.kind()) {
                case LETTER -> typed.append(key.letter());
                case BACKSPACE -> typed.setLength(Math.max(0, typed.length() - 1));
                case CLEAR -> typed.setLength(0);
                case UP -> chosen = Math.max(0, chosen - 1);
                case DOWN -> chosen = Math.min(Math.max(0, left.size() - 1), chosen + 1);
                case ENTER, LEAVE, OTHER -> {}
            }
            List<Choice> now = Choice.with(typed.toString(), choices);
            chosen = now.equals(left) ? chosen : 0;
            left = now;
            erase(painted);
            if (key.kind() == Key.Kind.LEAVE || key.kind() == Key.Kind.ENTER && !left.isEmpty()) {
                Optional<String> taken = key.kind() == Key.Kind.LEAVE
                        ? Optional.empty()
                        : Optional.of(left.get(chosen).name());
                taken.ifPresent(name -> out.print(what + ": " + name + "\n"));
                out.flush();
                return taken;
            }
            painted = paint(what, typed, left, chosen, choices.size());
        }
    }

    private Key read() {
        try {
            return Key.read(in);
        } catch (IOException e) {
            return new Key(Key.Kind.LEAVE, '\0'); // the terminal is gone
        }
    }

    /** Prints the list and the typed text below it. Returns the number of lines above the cursor. */
    private int paint(String what, CharSequence typed, List<Choice> left, int chosen, int all) {
        int room = Math.max(1, Math.min(SHOWN, size.rows() - 4));
        int first = Math.max(0, Math.min(chosen - room / 2, left.size() - room));
        List<String> texts = Choice.lines(left);
        List<String> lines = new ArrayList<>();
        for (int i = first; i < Math.min(left.size(), first + room); i++) {
            lines.add((i == chosen ? "> " : "  ") + texts.get(i));
        }
        lines.add("  " + Messages.text("FilteringPicker.matches", left.size(), all));
        for (String line : lines) {
            String text = line.substring(0, Math.min(line.length(), size.columns() - 1));
            out.print(text.stripTrailing() + "\n");
        }
        // The typed text must fit on one line: if it is too long, show its end.
        int space = Math.max(1, size.columns() - what.length() - 3);
        out.print(what + ": " + typed.subSequence(Math.max(0, typed.length() - space), typed.length()));
        out.flush();
        return lines.size();
    }

    private void erase(int lines) {
        out.print("\r\u001B[" + lines + "A\u001B[J");
    }
}
