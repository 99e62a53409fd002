/**
 * The questions that types of all subjects ask a host, such as for an account or the output of a command, and the
 * reading of its answers. May use: secret, statefolder, step, support, template, types.contract.
 */
@NullMarked
package dev.suil.internal.types.facts;

import org.jspecify.annotations.NullMarked;
