package dev.suil;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Command;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceType;
import dev.suil.testing.RandomText;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The fast paths of the values that resource types use equal the plain ones. */
final class ResourceValuesTest {
    private final Random random = new Random(1);

    @Test
    void joinedAndComputedBytesEqualOneArray() {
        for (int round = 0; round < 3000; round++) {
            String one = RandomText.of(random, 4, "a", "b");
            String other = RandomText.of(random, 4, "a", "b");
            Bytes shared = Bytes.of("a");
            assertThat(Bytes.joining(List.of(shared, inParts(one)))
                            .equals(Bytes.joining(List.of(inParts(other), shared))))
                    .isEqualTo(("a" + one).equals(other + "a"));
            assertThat(inParts(one)).isEqualTo(Bytes.of(one)).hasSameHashCodeAs(Bytes.of(one));
            assertThat(inParts(one).sha256()).isEqualTo(Bytes.of(one).sha256());
        }
        assertThatThrownBy(Bytes.computed(2, () -> Bytes.of("a"))::toArray).hasMessage("computed 1 bytes instead of 2");
    }

    private Bytes inParts(String text) {
        int cut = random.nextInt(text.length() + 1);
        return Bytes.joining(List.of(
                Bytes.computed(cut, () -> Bytes.of(text.substring(0, cut))), Bytes.of(text.substring(cut))));
    }

    @Test
    void factsByPrefixEqualAFilterOfAll() {
        Facts facts = Facts.none();
        for (int round = 0; round < 300; round++) {
            facts = facts.with(
                    FilesSource.predict("/" + RandomText.of(random, 5, "a", "/", "0", "."), FileState.ABSENT));
            String prefix = "/" + RandomText.of(random, 2, "a", "/");
            assertThat(facts.from(FilesSource.INSTANCE, prefix))
                    .isEqualTo(facts.all().stream()
                            .filter(fact -> fact.source() == FilesSource.INSTANCE
                                    && ((FileKey) fact.key()).path().startsWith(prefix))
                            .collect(Collectors.toSet()));
        }
    }

    @Test
    void claimTakesOnlyPlainPaths() {
        for (int round = 0; round < 3000; round++) {
            String path = RandomText.of(random, 6, "/", "/a", ".", "~", "b", "\0");
            if (path.matches("/|(~[^/\0]+|(?=/))(/(?!\\.\\.?(/|$))[^/\0]+)*")) {
                assertThat(Claim.path(path).name()).isEqualTo(path);
            } else {
                assertThatThrownBy(() -> Claim.path(path), "%s", path).isInstanceOf(ResourceType.BadResource.class);
            }
        }
    }

    @Test
    void commandIsMeasuredWithItsQuotes() {
        assertThat(new Command(List.of("'".repeat(24_998)), true).isolated()).hasSize(100_000);
        assertThatThrownBy(() -> new Command(List.of("'".repeat(24_999)), true))
                .isInstanceOf(ResourceType.BadResource.class);
    }

    @Test
    void bytesCanBeJoinedInALoop() {
        Bytes all = Bytes.of("");
        for (int i = 0; i < 20_000; i++) {
            all = Bytes.joining(List.of(all, Bytes.of("a")));
        }
        assertThat(all).isEqualTo(Bytes.of("a".repeat(20_000)));
    }
}
