/** Tools for suil's own tests in several modules. They are not a part of the API. */
// It may use all packages of suil-core and suil-ssh.
@NullMarked
package dev.suil.testkit.internal;

import org.jspecify.annotations.NullMarked;
