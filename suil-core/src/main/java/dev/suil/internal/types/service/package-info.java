/** Services and cron jobs. */
@NullMarked
package dev.suil.internal.types.service;

import org.jspecify.annotations.NullMarked;
