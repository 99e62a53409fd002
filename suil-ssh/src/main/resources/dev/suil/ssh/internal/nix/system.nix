# Turns the value of a module's Nix file or flake into the paths that suil builds.
value:
with builtins;
let
  name = getEnv "SUIL_NIX_NODE";
  nodes = fromJSON (readFile (getEnv "SUIL_NIX_DATA"));
  arguments = { inherit name nodes; node = nodes.${name}; };
  # A function gets the arguments that it names, or all if it names none.
  call = f: f (if functionArgs f == { } then arguments else intersectAttrs (functionArgs f) arguments);
  result = if isFunction value then call value else value;

  isDerivation = x: x.type or null == "derivation";
  isSystem = x: isDerivation x || x ? config.system.build || x ? system;
  short = node: head (split "\\." node);
  unique = filter (other: short other == short name) (attrNames nodes) == [ name ];
  own = if isSystem result then result else result.${name} or (if unique then result.${short name} or null else null);
  toplevel = x:
    if isDerivation x then x
    else if x ? config.system.build then x.config.system.build.toplevel
    else if x ? system then toplevel x.system
    else throw (getEnv "SUIL_NIX_NO_SYSTEM");

  tests = own.tests or own.config.system.build.tests or { };
  byName = x:
    if isDerivation x then { ${x.name} = x; }
    else if isList x then listToAttrs (genList (i: { name = "${toString (i + 1)} ${(elemAt x i).name}"; value = elemAt x i; }) (length x))
    else removeAttrs x [ "recurseForDerivations" ];
in {
  derivation = (toplevel own).drvPath;
  path = (toplevel own).outPath;
  tests = if getEnv "SUIL_NIX_TESTS" == "" then { } else mapAttrs (_: test: test.drvPath) (byName tests);
}
