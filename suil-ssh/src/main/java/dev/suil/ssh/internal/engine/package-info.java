/**
 * What the stages of one node's run share: its connection, its lock, its facts and its reports. Each stage has a
 * package below this one. May use: event, git, records, settings, shell, stored, transport.
 */
@NullMarked
package dev.suil.ssh.internal.engine;

import org.jspecify.annotations.NullMarked;
