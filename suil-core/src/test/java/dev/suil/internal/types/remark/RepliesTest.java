package dev.suil.internal.types.remark;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.resource.Command;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Asks questions in a real shell. */
@Tag(Tier.VERIFY)
final class RepliesTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 8, 19})
    void eachQuestionGetsItsOwnReply(int count) throws IOException {
        List<Question> questions = IntStream.range(0, count)
                .mapToObj(i -> new Question(new Command(List.of("echo " + i + "; exit " + i % 3), true), ""))
                .toList();
        byte[] printed = new ProcessBuilder("sh", "-c", Replies.INSTANCE.script(questions))
                .start()
                .getInputStream()
                .readAllBytes();

        var replies = Replies.INSTANCE.parse(printed, questions);
        for (int i = 0; i < count; i++) {
            assertThat(replies.get(questions.get(i))).isEqualTo(new Replies.Reply(i % 3 != 0, List.of("" + i)));
        }
    }
}
