# Turns the value of a module's Nix file or flake into the paths that suil builds.
# `short` is the node's name without its domain if that is unique, else its full name.
# `host` is its name in the workspace's plan; null if the plan does not have it.
{ name, short, host, withTests, errors }: readPlan: nodes: value:
with builtins;
let
  arguments = { inherit name nodes; node = nodes.${name}; };
  # A function gets the arguments that it names, or all if it names none.
  call = f: f (if functionArgs f == { } then arguments else intersectAttrs (functionArgs f) arguments);
  isPlan = isFunction value && functionArgs value ? namesToInclude;
  result =
    if host != null then (if isPlan then (readPlan value).systemOf host withTests else throw errors.notThePlan)
    else if isPlan && !(functionArgs value).namesToInclude then throw errors.notInPlan
    else if isFunction value then call value
    else value;

  isDerivation = x: x.type or null == "derivation";
  isSystem = x: isDerivation x || x ? config.system.build || x ? system;
  own = if isSystem result then result else result.${name} or result.${short} or null;
  toplevel = x:
    if isDerivation x then x
    else if x ? config.system.build then x.config.system.build.toplevel
    else if x ? system then toplevel x.system
    else throw (if isPlan then errors.notInPlan else errors.noSystem);

  tests = own.tests or own.config.system.build.tests or { };
  byName = x:
    if isDerivation x then { ${x.name} = x; }
    else if isList x then listToAttrs (genList (i: { name = "${toString (i + 1)} ${(elemAt x i).name}"; value = elemAt x i; }) (length x))
    else listToAttrs (flat "" x);
  flat = prefix: set: concatMap (key:
    if isAttrs set.${key} && !isDerivation set.${key} then flat "${prefix}${key}." set.${key}
    else [ { name = prefix + key; value = set.${key}; } ]
  ) (attrNames (removeAttrs set [ "recurseForDerivations" ]));
in {
  derivation = (toplevel own).drvPath;
  path = (toplevel own).outPath;
  tests = if withTests then mapAttrs (_: test: test.drvPath) (byName tests) else { };
}
