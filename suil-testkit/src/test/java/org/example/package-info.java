/** Example user code, outside suil's packages. */
@NullMarked
package org.example;

import org.jspecify.annotations.NullMarked;
