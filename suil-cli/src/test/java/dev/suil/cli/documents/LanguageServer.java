package dev.suil.cli.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.data.Origin;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The real yaml-language-server, as an editor talks to it. */
final class LanguageServer implements AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Process process;
    private final JsonNode settings;
    private final Map<String, JsonNode> marks = new HashMap<>();
    private int requests;

    /** @param settings the section {@code yaml} of the editor's settings */
    LanguageServer(SuilCommand in, JsonNode settings) throws IOException {
        this.settings = settings;
        process = in.process()
                .command("yaml-language-server", "--stdio")
                .redirectInput(ProcessBuilder.Redirect.PIPE)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String root = in.folder().toUri().toString();
        ask(
                "initialize",
                Map.of(
                        "rootUri", root,
                        "workspaceFolders", List.of(Map.of("uri", root, "name", "workspace")),
                        "capabilities", Map.of("workspace", Map.of("configuration", true))));
        send(Map.of("method", "initialized", "params", Map.of()));
        while (!receive().path("method").asText().equals("workspace/configuration")) {
            // It asks for the settings by itself.
        }
    }

    /** Opens a file, and returns its errors and warnings. */
    JsonNode open(Path file) throws IOException {
        String uri = file.toUri().toString();
        marks.remove(uri);
        send(Map.of(
                "method",
                "textDocument/didOpen",
                "params",
                Map.of(
                        "textDocument",
                        Map.of("uri", uri, "languageId", "yaml", "version", 1, "text", Files.readString(file)))));
        while (!marks.containsKey(uri)) {
            receive();
        }
        return marks.get(uri);
    }

    /**
     * The text for a key in an open file, without its title and source; empty if there is none. It points after the first
     * letter, because the place before it can also be the end of the previous value.
     */
    String hover(Path file, Origin place) throws IOException {
        return ask(
                        "textDocument/hover",
                        Map.of(
                                "textDocument", Map.of("uri", file.toUri().toString()),
                                "position", Map.of("line", place.line() - 1, "character", place.column())))
                .at("/contents/value")
                .asText()
                .replaceAll("(?m)^(####|Source: ).*|\\\\", "")
                .strip();
    }

    private JsonNode ask(String method, Object params) throws IOException {
        send(Map.of("id", ++requests, "method", method, "params", params));
        JsonNode message = receive();
        while (message.has("method") || message.path("id").asInt() != requests) {
            message = receive();
        }
        return message.path("result");
    }

    private void send(Map<String, Object> message) throws IOException {
        byte[] body =
                JSON.writeValueAsBytes(JSON.<ObjectNode>valueToTree(message).put("jsonrpc", "2.0"));
        OutputStream out = process.getOutputStream();
        out.write(("Content-Length: " + body.length + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        out.write(body);
        out.flush();
    }

    private JsonNode receive() throws IOException {
        InputStream in = process.getInputStream();
        StringBuilder header = new StringBuilder();
        while (header.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("the server has ended");
            }
            header.append((char) next);
        }
        JsonNode message =
                JSON.readTree(in.readNBytes(Integer.parseInt(header.toString().replaceAll("\\D", ""))));
        String method = message.path("method").asText();
        if (method.equals("textDocument/publishDiagnostics")) {
            marks.put(message.at("/params/uri").asText(), message.at("/params/diagnostics"));
        } else if (!method.isEmpty() && message.has("id")) {
            List<Object> sections = new ArrayList<>();
            message.at("/params/items")
                    .forEach(item -> sections.add(item.path("section").asText().equals("yaml") ? settings : Map.of()));
            send(Map.of("id", message.get("id"), "result", sections));
        }
        return message;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
