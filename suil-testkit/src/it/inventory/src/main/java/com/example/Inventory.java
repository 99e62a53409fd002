package com.example;

import com.sun.net.httpserver.HttpServer;
import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.SuilException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Answers GET /ports with the port of every web server, and reads the workspace again at POST /reload. */
public final class Inventory {

    private volatile OpenWorkspace opened;

    public Inventory(Path workspace) {
        this.opened = Suil.open(workspace);
    }

    public HttpServer start(int port) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
        server.createContext("/ports", exchange -> {
            byte[] answer = ports().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.createContext("/reload", exchange -> {
            exchange.sendResponseHeaders(reload() ? 204 : 409, -1);
            exchange.close();
        });
        server.start();
        return server;
    }

    private String ports() {
        StringBuilder lines = new StringBuilder();
        for (Node node : opened.resolve(Run.role("web")).nodes()) {
            lines.append(node.name() + " " + node.get("nginx.port", int.class) + "\n");
        }
        return lines.toString();
    }

    /** Keeps the current workspace if the new one is invalid. */
    private boolean reload() {
        try {
            OpenWorkspace fresh = opened.refresh();
            fresh.resolve(Run.all());
            opened = fresh;
            return true;
        } catch (SuilException e) {
            e.problems().forEach(System.err::println);
            return false;
        }
    }
}
