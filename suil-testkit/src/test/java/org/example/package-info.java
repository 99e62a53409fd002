/** Example user code, outside the packages of suil. */
@NullMarked
package org.example;

import org.jspecify.annotations.NullMarked;
