package dev.suil.internal.types.edit;

import static dev.suil.internal.types.Fixtures.file;
import static dev.suil.internal.types.Fixtures.regular;

import dev.suil.internal.types.States;
import dev.suil.internal.types.TypeCases;
import dev.suil.resource.Bytes;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

final class EditCases implements TypeCases {

    @Override
    public List<Good> good() {
        return List.of(
                new Good(
                        "line",
                        List.of("/a"),
                        Map.of("text", "x y", "match", "^x ", "create", "true"),
                        List.of(new LineResource(
                                new EditedFile("/a", true, null, false),
                                new LineEdit(
                                        "x y",
                                        "^x ",
                                        new LineEdit.Search(false, LineEdit.Pick.ACTIVE),
                                        Anchor.END,
                                        false)))),
                new Good(
                        "line",
                        List.of("/a"),
                        Map.of("text", "b \\1", "match", "^a (.*)", "backrefs", "true", "firstmatch", "true"),
                        List.of(new LineResource(
                                new EditedFile("/a", false, null, false), new LineRewrite("^a (.*)", "b \\1", true)))),
                new Good(
                        "line",
                        List.of("/a"),
                        Map.of("search_string", "[x]", "absent", "true"),
                        List.of(new LineResource(
                                new EditedFile("/a", false, null, false),
                                new LineEdit(null, "[x]", new LineEdit.Search(true, false), Anchor.END, true)))),
                new Good(
                        "replace",
                        List.of("/a"),
                        Map.of("match", " +$", "text", "", "after", "^y"),
                        List.of(new ReplaceResource(
                                new EditedFile("/a", false, null, false), new ReplaceEdit(" +$", "", "^y", null)))),
                new Good(
                        "block",
                        List.of("/a"),
                        Map.of("content", "x", "after", "^y"),
                        List.of(new BlockResource(
                                new EditedFile("/a", false, null, false),
                                new BlockEdit(
                                        BlockResource.MARKER, Bytes.of("x"), new Anchor("^y", null), false, false)))));
    }

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("line", "/a", Map.of("text", "a", "section", "[b]"), "without brackets"),
                new Bad("line", "/a", Map.of("text", "[a]", "section", "b"), "adds a missing header"),
                new Bad("line", "/a", Map.of(), "needs text"),
                new Bad("line", "/a", Map.of("text", "a\nb"), "must be one line"),
                new Bad("line", "/a", Map.of("text", "a", "match", "^b"), "match must also match text"),
                new Bad("line", "/a", Map.of("text", "$a[0] = 1", "match", "$a[0]"), "search_string is plain text"),
                new Bad("line", "/a", Map.of("text", "a", "match", "^a", "absent", "true"), "not both"),
                new Bad("line", "/a", Map.of("text", "a", "after", "a", "before", "b"), "not both"),
                new Bad("line", "/a", Map.of("text", "a", "match", "\\w+"), "[[:space:]]"),
                new Bad("line", "/a", Map.of("text", "a", "match", "a", "search_string", "a"), "not both"),
                new Bad("line", "/a", Map.of("text", "a", "search_string", "^a"), "search_string must also match text"),
                new Bad("line", "/a", Map.of("search_string", "a\nb", "absent", "true"), "must be one line"),
                new Bad("line", "/a", Map.of("text", "a", "backrefs", "true"), "backrefs needs match"),
                new Bad(
                        "line",
                        "/a",
                        Map.of("text", "a", "match", "a", "backrefs", "true", "create", "true"),
                        "no line"),
                new Bad("replace", "/a", Map.of("match", "a"), "needs 'text'"),
                new Bad("replace", "/a", Map.of("match", "a", "text", "aa"), "a+ instead of a"),
                new Bad("replace", "/a", Map.of("match", "(a)", "text", "\\2"), "no such group"),
                new Bad("replace", "/a", Map.of("match", "(a|b)+", "text", "\\1"), "around the whole repetition"),
                new Bad("replace", "/a", Map.of("match", "a\r?$", "text", "b"), "line break"),
                new Bad("block", "/a", Map.of(), "needs content"),
                new Bad("block", "/a", Map.of("content", "a", "marker", "# x"), "{mark}"),
                new Bad("block", "/a", Map.of("content", "# END managed by suil"), "contains the marker"));
    }

    @Override
    public List<Case> plans() {
        return List.of(
                new Case(
                        "line that is replaced by the text around its value",
                        new LineResource(
                                new EditedFile("/etc/x", false, null, false),
                                new LineRewrite("^#(.*)=.*", "\\1=new", false)),
                        file("/etc/x", regular(0644, "a=old\n#b=old")),
                        List.of("content: a=old\n#b=old -> a=old\nb=new\n"),
                        List.of("edit /etc/x")),
                new Case(
                        "text to be replaced in a part of a file",
                        new ReplaceResource(
                                new EditedFile("/etc/x", false, null, false),
                                new ReplaceEdit("o(n|ff)", "off", "^b", "^c")),
                        file("/etc/x", regular(0644, "on\nb on\non on off\nc on\n")),
                        List.of("content: on\nb on\non on off\nc on\n -> on\nb on\noff off off\nc on\n"),
                        List.of("edit /etc/x")));
    }

    @Override
    public List<Arbitrary<States.Case>> generated() {
        return List.of(edits());
    }

    private static Arbitrary<States.Case> edits() {
        Arbitrary<Resource> lines = Combinators.combine(
                        Arbitraries.of("one", "three"),
                        States.maybe(List.of("^(one|three)")),
                        Arbitraries.of(true, false))
                .as((text, match, absent) -> {
                    EditedFile file = new EditedFile("/etc/x", !absent, null, false);
                    return new LineResource(file, absent && match != null ? null : text, match, Anchor.END, absent);
                });
        Arbitrary<Resource> blocks = Combinators.combine(
                        States.maybe(List.of("", "s3cret")), Arbitraries.of(true, false))
                .as((content, create) -> new BlockResource(
                        new EditedFile("/etc/x", create, null, false),
                        new BlockEdit(
                                BlockResource.MARKER,
                                content == null ? null : Bytes.of(content),
                                Anchor.END,
                                false,
                                false)));
        EditedFile file = new EditedFile("/etc/x", false, null, false);
        Arbitrary<Resource> others = Arbitraries.of(
                new LineResource(file, new LineRewrite("^o(.*)", "\\1 s3cret", false)),
                new ReplaceResource(file, new ReplaceEdit("o", "s3cret", null, null)),
                new ReplaceResource(file, new ReplaceEdit("(.)", "\\1\\1", null, null)));
        return States.ofEach(Arbitraries.oneOf(lines, blocks, others));
    }
}
