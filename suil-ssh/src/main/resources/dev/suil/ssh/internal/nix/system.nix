# Turns the value of a module's Nix file or flake into the paths that suil builds.
# `short` is the node's name without its domain if that is unique, else its full name.
{ name, short, withTests, noSystem }: nodes: value:
with builtins;
let
  arguments = { inherit name nodes; node = nodes.${name}; };
  # A function gets the arguments that it names, or all if it names none.
  call = f: f (if functionArgs f == { } then arguments else intersectAttrs (functionArgs f) arguments);
  result = if isFunction value then call value else value;

  isDerivation = x: x.type or null == "derivation";
  isSystem = x: isDerivation x || x ? config.system.build || x ? system;
  own = if isSystem result then result else result.${name} or result.${short} or null;
  toplevel = x:
    if isDerivation x then x
    else if x ? config.system.build then x.config.system.build.toplevel
    else if x ? system then toplevel x.system
    else throw noSystem;

  tests = own.tests or own.config.system.build.tests or { };
  byName = x:
    if isDerivation x then { ${x.name} = x; }
    else if isList x then listToAttrs (genList (i: { name = "${toString (i + 1)} ${(elemAt x i).name}"; value = elemAt x i; }) (length x))
    else removeAttrs x [ "recurseForDerivations" ];
in {
  derivation = (toplevel own).drvPath;
  path = (toplevel own).outPath;
  tests = if withTests then mapAttrs (_: test: test.drvPath) (byName tests) else { };
}
