# A stand-in for NixOS that builds in a second, with the tools of this machine and without a network.
{ name
, version ? 1
, kernel ? "6.1.1"
, ballast ? 0  # MiB of random bytes
, fault ? ""   # eval, build, test, unit, hang, network or init
, dbus ? null  # the value of a switch inhibitor; null for a system without inhibitors
, vm ? ""      # how the unit microvm@vm-01 ends: fails, crashes (and restarts) or rests (and restarts)
, users ? [ ]  # the names of system users
, unit ? null  # the settings of shop.service
, notes ? null # any value; it becomes the file notes.json of the system
, ...
}:
let
  make = name: variables: script: derivation (variables // {
    inherit name;
    system = "x86_64-linux"; # pure evaluation has no currentSystem
    builder = "/bin/sh";
    args = [ "-ec" script ];
    PATH = "/usr/bin:/bin";
  });
  failIf = kind: message: if fault == kind then "echo '${message}'; exit 1" else "";
  links = state: "/bin/sh -c 'ls /sys/class/net | grep -vx lo | xargs -I X ip link set X ${state}'";

  linux = make "linux-${kernel}" { } "mkdir $out; touch $out/image $out/initrd";
  shop = make "shop-${toString version}" { } ''
    ${failIf "build" "shop.c: missing semicolon"}
    echo ${toString version} >$out
  '';
  pictures = make "pictures-${toString ballast}" { } "head -c ${toString ballast}M /dev/urandom >$out";
  commands = {
    unit = "ExecStart=/bin/false";
    hang = "ExecStart=/bin/sleep infinity";
    network = "ExecStart=${links "down"}\nExecStop=${links "up"}";
  }.${fault} or "ExecStart=/bin/cp ${shop} /run/shop";
  microvm = {
    fails = "Type=oneshot\nExecStart=/bin/false";
    crashes = "Restart=always\nRestartSec=600\nExecStart=/bin/false";
    rests = "Restart=always\nRestartSec=600\nExecStart=/bin/true";
  };

  toplevel = make "nixos-system-${name}" {
    unit = "[Service]\nType=oneshot\nRemainAfterExit=yes\n${if unit == null then commands else unit}\n";
    microvm = if vm == "" then "" else "[Service]\n${microvm.${vm}}\n";
    inhibitors = "{\n  \"dbus-implementation\": \"${toString dbus}\"\n}\n";
    users = toString users;
    notes = builtins.toJSON notes;
    switch = builtins.readFile ./switch.sh;
  } ''
    mkdir -p $out/bin $out/etc/systemd/system
    cd $out
    ln -s ${linux}/image kernel
    ln -s ${linux}/initrd initrd
    ln -s ${linux} kernel-modules
    ln -s ${shop} shop
    ln -s ${pictures} pictures
    printf quiet >kernel-params
    echo ${if fault == "init" then "next" else "usual"} >init-interface-version
    printenv unit >etc/systemd/system/shop.service
    printf %s "$microvm" >etc/systemd/system/microvm@.service
    ${if dbus == null then "" else "printenv inhibitors >switch-inhibitors"}
    for user in $users; do echo $user; done >users
    printenv notes >notes.json
    printenv switch >bin/switch-to-configuration
    chmod +x bin/*
  '';
in if fault == "eval" then throw "the shop has no port" else {
  inherit toplevel;
  tests.shop = make "vm-test-shop" { } ''
    ${failIf "test" "the shop does not answer"}
    cp ${toplevel}/shop $out
  '';
}
