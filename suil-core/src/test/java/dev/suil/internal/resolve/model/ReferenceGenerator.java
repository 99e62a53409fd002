package dev.suil.internal.resolve.model;

import static dev.suil.internal.resolve.model.Tree.Kind.NUMBER;
import static dev.suil.internal.resolve.model.Tree.Kind.REF;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Generates merged data with few keys, so that references often meet each other. */
record ReferenceGenerator(Dice dice) {

    private static final List<String> KEYS = List.of("app", "web", "alias", "ports", "root", "url");

    Tree data() {
        List<String> keys = new ArrayList<>(KEYS);
        Collections.rotate(keys, dice.below(keys.size()));
        return dice.mapping(keys, key -> switch (dice.oneIn(6) ? dice.pick(KEYS) : key) {
            case "app", "web" -> mapping();
            case "alias" -> dice.single(REF, "{app}", "{web}", "{ports}", "{" + path() + "}");
            case "ports" -> dice.list(dice.several(0, 3, this::value));
            default -> value();
        });
    }

    private Tree mapping() {
        return dice.mapping(dice.mostOf("user", "home"), key -> value());
    }

    private Tree value() {
        return switch (dice.below(13)) {
            case 0, 1 -> dice.string("text", "");
            case 2 -> dice.single(NUMBER, "80");
            case 3, 4 -> dice.secret();
            case 5 -> dice.empty();
            case 6 -> dice.lookup();
            case 7 -> mapping();
            case 8, 9 -> dice.single(REF, "{" + path() + "}");
            default ->
                dice.single(
                        REF,
                        dice.pick("", "/")
                                + String.join("", dice.several(1, 2, () -> "{" + path() + "}" + dice.pick("", ":"))));
        };
    }

    private String path() {
        return switch (dice.below(9)) {
            case 0, 1 -> dice.pick("root", "url");
            case 2 -> dice.pick(KEYS);
            case 3, 4, 5 -> dice.pick("app", "web", "alias", "alias") + dice.pick(".user", ".home");
            case 6 -> dice.pick("ports.", "ports.", "alias.", "root.") + dice.below(3);
            case 7 -> dice.pick("node", "role", "labels", "labels.env", "labels.groups", "labels.groups.1");
            default ->
                dice.pick("none", "nodex", "labelsx.env", "appx.user", "app.userx.home", "app.user.home", "node.user");
        };
    }
}
