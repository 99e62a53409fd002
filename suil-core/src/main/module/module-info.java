/**
 * Reads a workspace and computes what every node should be.
 *
 * <p>Programs compile only against the API. The module is open at run time, because suil-ssh, Jackson and the
 * testkit use its other packages, and build tools put the testkit on the class path.
 */
open module dev.suil.core {
    requires com.exceptionfactory.jagged;
    requires com.exceptionfactory.jagged.framework;
    requires com.exceptionfactory.jagged.x25519;
    requires com.networknt.schema;
    requires io.github.javadiffutils;
    requires java.compiler;
    requires java.management;
    requires net.thisptr.jackson.jq;
    requires org.apache.commons.codec;
    requires org.jruby.joni;
    requires org.snakeyaml.engine;
    requires static org.jspecify;
    requires transitive com.fasterxml.jackson.databind;
    // The libraries need these, but do not require them.
    requires com.ethlo.time;
    requires org.slf4j;

    exports dev.suil;
    exports dev.suil.data;
    exports dev.suil.diff;
    exports dev.suil.module;
    exports dev.suil.plan;
    exports dev.suil.problem;
    exports dev.suil.resource;

    uses dev.suil.module.Module;
}
