# Joins modules without options or types, which is enough for the examples in the documents.
{ specialArgs ? { }, modules, ... }:
with builtins;
let
  load = module: if isPath module then load (import module) else if isFunction module then module specialArgs else module;
  config = foldl' (all: module: all // load module) { } modules;
in {
  config = config // { system.build = import ../.. { name = specialArgs.name or config.networking.hostName; notes = config; }; };
}
