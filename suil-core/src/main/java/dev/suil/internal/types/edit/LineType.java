package dev.suil.internal.types.edit;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.IdleFields;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Optional;

@Description("One line of a text file. The value is the path of the file.")
record LineType(
        String path,

        @Description(
                value = "The line. Required unless you use `absent` with `match` or `search_string`.",
                withAbsent = true)
        Optional<String> text,

        @Description(
                value = "A regular expression that also matches `text`. `text` replaces the line that"
                        + " matches. With `absent`: all lines that match are removed.",
                withAbsent = true)
        Optional<String> match,

        @Description(value = "The same as `match`, but plain text instead of a regular expression.", withAbsent = true)
        Optional<String> searchString,

        @Description(
                "Which of several lines that match `match`, `after` or `before` counts: `yes` for the first, `no` for"
                        + " the last. Default: the last, but `match` must not find different settings in one section.")
        Optional<Boolean> firstmatch,

        @Description("`\\1` in `text` stands for what the first group in parentheses in `match` matches, and so on. No"
                + " line is added if none matches. Default: no.")
        boolean backrefs,

        @Description(
                value = "The section of an INI file, without its brackets. Only its lines count, and a missing"
                        + " section is added. Default: the whole file.",
                withAbsent = true)
        Optional<String> section,

        EditFields edit,

        @Description("Remove the line. Default: no.") boolean absent)
        implements ResourceType, IdleFields {

    @Override
    public List<Idle> idleFields() {
        boolean searches = match.isPresent()
                || searchString.isPresent()
                || edit.after().isPresent()
                || edit.before().filter(line -> !line.equals(Anchor.TOP)).isPresent();
        return IdleFields.without(
                firstmatch.orElse(false) && !searches, "firstmatch", "match", "search_string", "after", "before");
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        if (match.isPresent() && searchString.isPresent()) {
            throw new BadResource(Messages.text("LineType.conflictingMatchers"));
        }
        EditedFile file = edit.file(path);
        OneLineEdit line = backrefs ? rewrite() : set();
        return List.of(new LineResource(
                file, section.isEmpty() ? line : new SectionEdit(new IniSection(section.get()), line, false)));
    }

    private OneLineEdit set() {
        LineEdit.Search search = firstmatch
                .map(first -> new LineEdit.Search(searchString.isPresent(), first))
                .orElse(new LineEdit.Search(
                        searchString.isPresent(), absent ? LineEdit.Pick.LAST : LineEdit.Pick.ACTIVE));
        Anchor anchor = absent
                ? edit.anchor()
                : edit.anchor().placing(path, text.stream().toList());
        return new LineEdit(text.orElse(null), match.or(() -> searchString).orElse(null), search, anchor, absent);
    }

    private OneLineEdit rewrite() {
        if (match.isEmpty() || text.isEmpty()) {
            throw new BadResource(Messages.text("LineType.incompleteBackrefs"));
        } else if (edit.create() || !edit.anchor().equals(Anchor.END)) {
            throw new BadResource(Messages.text("LineType.backrefsAddsNoLine"));
        }
        return new LineRewrite(match.get(), text.get(), firstmatch.orElse(false));
    }
}
