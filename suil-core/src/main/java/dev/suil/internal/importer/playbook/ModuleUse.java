package dev.suil.internal.importer.playbook;

import dev.suil.internal.resolve.RoleDefaults;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The module that reads the variables of a task, in one play.
 *
 * @param play the name of the play in the data
 * @param ofRole false for the play's own tasks, which no other play shares
 * @param seen the assignments that its tasks have read
 */
record ModuleUse(RoleInputs inputs, String play, boolean ofRole, Set<Assignment> seen) {

    /** The expression for the play of a node. It is empty on a node that is in none. */
    static final String PLAY = RoleDefaults.PLAY + " | default('')";

    static final DraftVariable PLAY_VARIABLE =
            new DraftVariable(RoleDefaults.PLAY, DraftVariable.Kind.OPTIONAL, "", List.of());

    ModuleUse(RoleInputs inputs, String play, boolean ofRole) {
        this(inputs, play, ofRole, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    /** The condition that a node is in one of these plays, or in none of them. */
    static Clause in(List<String> plays, boolean inside) {
        String test = plays.size() == 1
                ? (inside ? " == " : " != ") + Expressions.of(plays.get(0))
                : (inside ? " in " : " not in ") + Expressions.of(plays);
        return new Clause(PLAY + test, List.of(PLAY_VARIABLE), null);
    }

    /** The conditions of all plays that run the role. Each counts only on the hosts of its play. */
    List<String> conditions() {
        List<String> all = new ArrayList<>();
        inputs.conditions.forEach((name, own) ->
                all.add(in(List.of(name), false).value() + " or " + Expressions.operand(Expressions.all(own))));
        return all;
    }

    /** What only this play says in the module. */
    List<Object> own() {
        Map<String, Object> values = new HashMap<>();
        inputs.computed.forEach(
                (name, byPlay) -> Stream.ofNullable(byPlay.get(play)).forEach(one -> values.put(name, one.value())));
        return List.of(values, inputs.conditions.getOrDefault(play, List.of()));
    }
}
