# Reads a deploy plan. Each host is asked for alone, so that the plan evaluates no more than it needs.
plan:
let ask = namesToInclude: withTests: plan { inherit namesToInclude withTests; };
in {
  hosts = builtins.attrNames (removeAttrs (ask [ ] false).toplevels [ "recurseForDerivations" ]);
  inherit (ask [ ] false) infra;
  phasesOf = host:
    map (phase: { inherit (phase) name; hasHost = builtins.elem host phase.hosts; }) (ask [ host ] false).config.phases;
  systemOf = host: withTests:
    let result = ask [ host ] withTests;
    in { system = result.toplevels.${host}; inherit (result) tests; };
}
