package dev.suil.internal.support.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class WordingTest {
    private static final String SET = "AlternativeType.set";
    private static final String REMOVE = "Operation.remove";
    private static final Wording OLD =
            new Wording(Map.of(SET, "{1} becomes {0}", REMOVE, "drop {0}", "No.key", "gone"));

    @Test
    void valuesCanChangeTheirPlaces() {
        assertThat(OLD.isSame("m: vim becomes editor", "m: " + Messages.text(SET, "editor", "vim")))
                .isTrue();
        assertThat(OLD.isSame("m: vim becomes editor", "m: " + Messages.text(SET, "vim", "editor")))
                .isFalse();
    }

    @Test
    void messagesCanBeNestedAndJoined() {
        String now = Messages.text(SET, "a", Messages.text(REMOVE, "b")) + "; " + Messages.text(REMOVE, "c");

        assertThat(OLD.isSame("drop b becomes a; drop c", now)).isTrue();
    }

    @Test
    void valueCanLookLikeAMessage() {
        assertThat(OLD.isSame("drop drop box", Messages.text(REMOVE, "drop box")))
                .isTrue();
    }

    @Test
    void otherValueOrOtherMessageDiffers() {
        assertThat(OLD.isSame("drop /a", Messages.text(REMOVE, "/a/b"))).isFalse();
        assertThat(OLD.isSame("drop /a/b", Messages.text(REMOVE, "/a"))).isFalse();
        assertThat(OLD.isSame("drop /a", Messages.text("Operation.stop", "/a"))).isFalse();
    }

    @Test
    void messageThatShowsAnotherValueDiffers() {
        assertThat(new Wording(Map.of(REMOVE, "drop it")).isSame("drop it", Messages.text(REMOVE, "/a")))
                .isFalse();
    }

    @Test
    void longValueIsComparedToItsEnd() {
        String names = "package, ".repeat(500);

        assertThat(OLD.isSame("drop " + names + "a", Messages.text(REMOVE, names + "a")))
                .isTrue();
        assertThat(OLD.isSame("drop " + names + "a", Messages.text(REMOVE, names + "b")))
                .isFalse();
    }

    @Test
    void listsOnlyTheMessagesThatOccur() {
        assertThat(Wording.usedIn(Set.of(Messages.text(REMOVE, "/a"))))
                .containsKey(REMOVE)
                .doesNotContainKey(SET);
    }
}
