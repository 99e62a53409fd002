# Joins modules without options or types, which is enough for the examples in the documents.
{ specialArgs ? { }, modules, ... }:
with builtins;
let
  load = module: if isPath module then load (import module) else if isFunction module then module specialArgs else module;
  merge = a: b: if isAttrs a && isAttrs b then a // mapAttrs (key: merge (a.${key} or null)) b else b;
  config = foldl' (all: module: merge all (load module)) { } modules;
  shop = config.systemd.services.shop or null;
  settings = shop.serviceConfig // { X-Restart-Triggers = hashString "sha256" (toString shop.restartTriggers); };
  vms = mapAttrs (_: vm: { config = import ./eval-config.nix { modules = [ vm.config ]; }; }) (config.microvm.vms or { });
in {
  config = config // {
    microvm = { inherit vms; };
    system.build = import ../.. {
      name = specialArgs.name or config.networking.hostName;
      users = attrNames (config.users.users or { });
      unit = if shop == null then null else concatStringsSep "\n" (map (key: "${key}=${settings.${key}}") (attrNames settings));
      notes = config;
    };
  };
}
