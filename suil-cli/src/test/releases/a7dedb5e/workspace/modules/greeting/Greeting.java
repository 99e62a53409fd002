import dev.suil.module.Module;
import dev.suil.module.Resources;

public final class Greeting implements Module<Greeting.Configuration> {

    public record Configuration(String text) {}

    @Override
    public Class<Configuration> configuration() {
        return Configuration.class;
    }

    @Override
    public void declare(Configuration configuration, Resources resources) {
        resources.file("/srv/host/greeting").content(configuration.text() + "\n");
    }
}
