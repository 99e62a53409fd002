package dev.suil.internal.template.syntax;

import dev.suil.internal.support.text.Messages;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The tokens of one template, with the position of the parser. */
final class Tokens {

    private static final Set<String> CONSTANTS = Set.of("true", "false", "null", "none");

    private final List<Token> all;
    private final String file;
    private int position;

    Tokens(List<Token> all, String file) {
        this.all = all;
        this.file = file;
    }

    String file() {
        return file;
    }

    int size() {
        return all.size();
    }

    int position() {
        return position;
    }

    /** The tokens from {@code start} up to the current one. */
    Stream<Token> since(int start) {
        return all.subList(start, position).stream();
    }

    Token current() {
        return all.get(position);
    }

    /** The token after the current one. */
    Token following() {
        return all.get(Math.min(position + 1, all.size() - 1));
    }

    int line() {
        return current().line();
    }

    Token next() {
        Token token = current();
        position = Math.min(position + 1, all.size() - 1);
        return token;
    }

    boolean at(Token.Type type) {
        return current().type() == type;
    }

    /** Whether the current token is this word or sign. */
    boolean at(String symbol) {
        return symbol.equals(current().symbol());
    }

    /** Takes the current token if it is this word or sign. */
    boolean take(String symbol) {
        boolean found = at(symbol);
        if (found) {
            next();
        }
        return found;
    }

    void expect(String symbol) {
        if (!take(symbol)) {
            throw unexpected();
        }
    }

    Token expect(Token.Type type) {
        if (!at(type)) {
            throw unexpected();
        }
        return next();
    }

    String name() {
        return expect(Token.Type.NAME).text();
    }

    /** A name that can be given a value. */
    String newName() {
        if (CONSTANTS.contains(current().symbol())) {
            throw unexpected();
        }
        return name();
    }

    /** Calls {@code item} for each item of a list with commas, and takes the sign that closes the list. */
    void separated(String close, Runnable item) {
        while (!take(close)) {
            item.run();
            if (!at(close)) {
                expect(",");
            }
        }
    }

    MistakeException unexpected() {
        Token before = all.get(Math.max(0, position - 1));
        String hint = null;
        if (before.type() == Token.Type.PRINT_START && at(".")) {
            hint = Messages.text("Tokens.otherLanguage");
        } else if (at("}") && hasBracesInTag()) {
            hint = Messages.text("Tokens.bracesInTag");
        }
        return current().unexpected(file, hint);
    }

    /** Whether the current tag has two opening braces in a row before the current token. */
    private boolean hasBracesInTag() {
        for (int i = position; i > 0 && !all.get(i).opens(); i--) {
            if (all.get(i).symbol().equals("{") && all.get(i - 1).symbol().equals("{")) {
                return true;
            }
        }
        return false;
    }
}
