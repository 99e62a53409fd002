package dev.suil.internal.types.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.States;
import dev.suil.resource.Bytes;
import dev.suil.testing.Tier;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

@Tag(Tier.VERIFY)
class FileLawsTest {

    @Property(tries = 500, edgeCases = EdgeCasesMode.NONE)
    void readingDoesNotDependOnContent(@ForAll("files") States.Case any) {
        FileResource file = (FileResource) any.resource();
        if (file.content() != null) {
            FileResource other = new FileResource(
                    file.path(), Bytes.of("other"), file.attributes(), file.absent(), file.validate(), true);
            assertThat(other.reads()).isEqualTo(file.reads());
        }
    }

    @Provide
    Arbitrary<States.Case> files() {
        return FileCases.files();
    }
}
