package dev.suil.internal.step;

import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Bytes;
import dev.suil.resource.Change;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One difference between a host and a resource. Code decides by its aspect; the other parts are for people.
 *
 * @param content both versions of a file's content; null for a change of a single value
 * @param items null unless the values are lists
 * @param secret whether its values must not be shown
 * @param disclosure which lines of {@code content} may be shown
 */
public record StepChange(
        Aspect aspect,
        Message what,
        @Nullable Message from,
        @Nullable Message to,
        @Nullable ContentChange content,
        @Nullable ListChange items,
        boolean secret,
        Disclosure disclosure) {
    public enum Aspect {
        /** The resource's object is new. */
        CREATION,
        /** The resource's object goes. */
        REMOVAL,
        /** A command or a check runs. */
        RUN,
        CONTENT,
        /** The mode of a path. */
        MODE,
        /** The owner or the group of a path. */
        OWNER,
        /** A service starts or stops, or a file system is mounted or unmounted. */
        ACTIVITY,
        OTHER
    }

    /** @param from null for no value, like {@code to} */
    public static StepChange of(
            Aspect aspect, CharSequence what, @Nullable CharSequence from, @Nullable CharSequence to) {
        return new StepChange(
                aspect,
                Message.from(what),
                from == null ? null : Message.from(from),
                to == null ? null : Message.from(to),
                null,
                null,
                false,
                Disclosure.PUBLIC);
    }

    public static StepChange of(CharSequence what, @Nullable CharSequence from, @Nullable CharSequence to) {
        return of(Aspect.OTHER, what, from, to);
    }

    public static StepChange flag(Aspect aspect, String what, boolean wanted) {
        return of(aspect, what, Boolean.toString(!wanted), Boolean.toString(wanted));
    }

    /** Whether there are changes, and none has an old value. */
    public static boolean areAllNew(List<StepChange> changes) {
        return !changes.isEmpty() && changes.stream().allMatch(change -> change.from() == null);
    }

    /** The resource's object is created or removed. */
    public static StepChange presence(CharSequence what, boolean wanted) {
        return wanted ? of(Aspect.CREATION, what, "absent", "present") : of(Aspect.REMOVAL, what, "present", "absent");
    }

    /** @param from null if there is no file, or its content was not read */
    public static StepChange content(byte @Nullable [] from, Bytes to) {
        return of(WholeContent.of("content", from, to));
    }

    public static StepChange content(ContentChange content) {
        return content("content", content);
    }

    private static StepChange content(String what, ContentChange content) {
        return new StepChange(Aspect.CONTENT, Message.from(what), null, null, content, null, false, Disclosure.PUBLIC);
    }

    /** The change of a custom type, which names the attributes of a file as their fields do. */
    public static StepChange of(Change change) {
        if (change instanceof WholeContent content) {
            return content(change.what(), new ContentChange.Whole(content));
        }
        Change.Attribute value = (Change.Attribute) change;
        Aspect aspect = switch (value.what()) {
            case "mode" -> Aspect.MODE;
            case "owner", "group" -> Aspect.OWNER;
            default -> Aspect.OTHER;
        };
        return of(aspect, value.what(), value.from(), value.to());
    }

    /** Returns it under another name, as a change of one part of a larger resource. */
    public StepChange named(CharSequence name) {
        boolean presence = aspect == Aspect.CREATION || aspect == Aspect.REMOVAL;
        return new StepChange(
                presence ? aspect : Aspect.OTHER, Message.from(name), from, to, content, items, secret, disclosure);
    }

    /** Says which items its two values list. */
    public StepChange ofItems(Collection<String> before, Collection<String> after) {
        return new StepChange(aspect, what, from, to, content, ListChange.between(before, after), secret, disclosure);
    }

    public boolean isAttributeOfNewPath() {
        return from == null && (aspect == Aspect.MODE || aspect == Aspect.OWNER);
    }

    public boolean isUnread() {
        return from != null && from.is("Change.unknown");
    }

    public StepChange withSecret(boolean hidden) {
        return new StepChange(aspect, what, from, to, content, items, hidden, disclosure);
    }

    public StepChange with(Disclosure other) {
        return new StepChange(aspect, what, from, to, content, items, secret, other);
    }

    /** Omits the values of a secret, and all content. */
    @Override
    public String toString() {
        return secret
                ? Messages.text("PlanText.secretDiffers", what)
                : content != null ? what.toString() : view().toString();
    }

    /** Whether it is about the field or the package of this name. */
    public boolean isOf(String name) {
        return what.equals(Message.from(name));
    }

    public Change view() {
        String name = what.toString();
        if (content == null) {
            return new Change.Attribute(name, from == null ? null : from.toString(), to == null ? null : to.toString());
        }
        WholeContent whole = content.view();
        return Objects.equals(name, whole.what())
                ? whole
                : new WholeContent(
                        name, whole.from(), whole.toBytes() == null ? whole.to() : new byte[0], whole.toBytes());
    }
}
