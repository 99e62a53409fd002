package dev.suil.internal.types.system;

import dev.suil.internal.types.TypeCases;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Map;

final class TimezoneCases implements TypeCases {

    @Override
    public List<Bad> bad() {
        return List.of(new Bad("timezone", "../etc/passwd", Map.of(), "is not a valid time zone name"));
    }

    @Override
    public List<Resource> resources() {
        return List.of(new TimezoneResource("Europe/Berlin"));
    }
}
