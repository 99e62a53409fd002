package dev.suil.cli.manpages;

import dev.suil.cli.arguments.Definition;
import dev.suil.cli.command.Commands;
import dev.suil.cli.command.Options;
import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes the manual: a page for suil, and one for each command. */
public final class ManualPages {

    private ManualPages() {}

    /**
     * Writes the pages.
     *
     * @param args the folder, which is created if necessary, and the suil version
     */
    public static void main(String[] args) throws IOException {
        Path folder = Files.createDirectories(Path.of(args[0]));
        String version = args[1];
        ManualPage overview = new ManualPage("suil", version, Messages.text("ManualPages.summary"));
        overview.section("SYNOPSIS")
                .paragraph("suil [-C DIR] COMMAND [OPTION ...]")
                .paragraph("suil help [NAME | WORD ...]")
                .paragraph("suil")
                .section("DESCRIPTION")
                .paragraph(Messages.text("ManualPages.description"))
                .paragraph(Messages.text("HelpText.names"))
                .section("COMMANDS");
        for (String name : Commands.NAMES) {
            Definition definition = Commands.named(name).orElseThrow().definition();
            overview.item("suil-" + name + "(1)", definition.summary());
            Files.writeString(
                    folder.resolve("suil-" + name + ".1"),
                    ManualPage.of(name, definition, Options.COMMON, version).toString());
        }
        overview.section("EXIT STATUS")
                .item("0", Messages.text("ManualPages.exitSuccess"))
                .item("1", Messages.text("ManualPages.exitFailed"))
                .item("2", Messages.text("ManualPages.exitUsage"))
                .item("3", Messages.text("ManualPages.exitData"))
                .item("4", Messages.text("ManualPages.exitChanges"))
                .item("130", Messages.text("ManualPages.exitInterrupted"))
                .section("ENVIRONMENT")
                .paragraph(Messages.text("ManualPages.dotEnv"))
                .item("SUIL_AGE_KEY", Messages.text("ManualPages.ageKey"))
                .item("SUIL_AGE_KEY_FILE", Messages.text("ManualPages.ageKeyFile"))
                .item("SUIL_AGE_RECIPIENT", Messages.text("ManualPages.ageRecipient"))
                .item("SUIL_SUDO_PASSWORD", Messages.text("ManualPages.sudoPassword"))
                .item("VISUAL, EDITOR", Messages.text("ManualPages.editor"))
                .item("SUIL_PAGER, PAGER", Messages.text("ManualPages.pager"))
                .item("SUIL_CACHE_DIR", Messages.text("ManualPages.cache"))
                .item("SUIL_NIX_WORKERS", Messages.text("ManualPages.nixWorkers"))
                .item("SUIL_LOG_COLOR, NO_COLOR", Messages.text("ManualPages.colour"))
                .item("SUIL_DEBUG", Messages.text("ManualPages.debug"));
        Files.writeString(folder.resolve("suil.1"), overview.toString());
    }
}
