# A deploy plan over the stand-in. hosts.json has the configuration of each host; `phase` asks for a phase.
{ namesToInclude ? [ ], withTests ? true }:
with builtins;
let
  all = fromJSON (readFile ./hosts.json);
  chosen = filter (name: namesToInclude == [ ] || elem name namesToInclude) (attrNames all);
  each = f: listToAttrs (map (name: { inherit name; value = f (import ./nixpkgs (all.${name} // { inherit name; })); }) chosen);
  phaseOf = name: if all.${name} ? brokenPhase then throw "the phase is broken" else all.${name}.phase or "main";
in {
  toplevels = each (host: host.toplevel) // { recurseForDerivations = true; };
  tests = each (host: host.tests // { recurseForDerivations = true; }) // { recurseForDerivations = withTests; };
  config.phases = map (phase: { name = phase; hosts = filter (name: phaseOf name == phase) chosen; }) [ "identity" "main" "last" ];
  infra.hosts = chosen;
}
