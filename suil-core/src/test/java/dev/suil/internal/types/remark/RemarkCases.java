package dev.suil.internal.types.remark;

import dev.suil.internal.types.TypeCases;
import dev.suil.resource.Command;
import java.util.List;
import java.util.Map;

final class RemarkCases implements TypeCases {

    @Override
    public List<Good> good() {
        return List.of(
                new Good(
                        "assert",
                        List.of("it is large"),
                        Map.of("that", false, "message", "it is small"),
                        List.of(new Assertion("it is large", Assertion.Holds.FALSE, null, "it is small", ""))),
                new Good("risk", List.of("the wiki stops"), Map.of(), List.of(new Risk("the wiki stops", null, null))),
                new Good(
                        "risk",
                        List.of("the wiki goes"),
                        Map.of("needs_review", true),
                        List.of(new Risk("the wiki goes", null, true))));
    }

    @Override
    public List<Sample<?, ?>> samples() {
        Question first = new Question(new Command(List.of("true"), true), "");
        Question second = new Question(new Command(List.of("false"), true), "ann");
        return List.of(new Sample<>(
                Replies.INSTANCE,
                List.of(first, second),
                "1 a port\n0=0\n1 \n1 0=0\n1=1\n",
                Map.of(first, Replies.Reply.NONE, second, new Replies.Reply(true, List.of("a port", "0=0")))));
    }

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("assert", "x", Map.of(), "exactly one of"),
                new Bad("assert", "x", Map.of("that", true, "command", "true"), "exactly one of"),
                new Bad("assert", "x", Map.of("unit", "nginx"), "together"),
                new Bad("assert", "x", Map.of("unit", "nginx", "listens", "80/tcp"), "is not a port"));
    }
}
