# shellcheck shell=bash
# The part of 'nodes' for a node with its own kernel, under QEMU's software emulation. It needs no KVM.
# The node is plugged into the same switch as the others. Its disk is a layer on one cached image for each suite.

VM_FILES=${SELF%/*}/vm
# Installing is slow under emulation, so the image has what the tests need. Their services are disabled.
VM_PACKAGES=(linux-image-cloud-amd64 initramfs-tools zstd udev kmod e2fsprogs python3
  selinux-policy-default policycoreutils policycoreutils-python-utils selinux-utils
  docker.io docker-cli docker-compose docker-registry podman podman-compose crun netavark aardvark-dns catatonit iptables
  acl auditd busybox-static chrony curl fail2ban git libpam-pwquality logrotate nftables nginx openssl python3-systemd
  unattended-upgrades unzip)

is_vm() { [ -s "$STATE/nodes/$1/vm" ]; }
no_vm() { ! is_vm "$1" || die "$1 has its own kernel, which does not support $2"; }

vm_image() { # SUITE: builds the image if it is missing or out of date
  local dir=$CACHE/$1/vm want t0=$SECONDS
  [ "$1" != bookworm ] || die "a node with its own kernel needs trixie or later: write NAME@trixie"
  need qemu-system-x86 qemu-utils e2fsprogs
  want=$({ recipe "$1"; echo "${VM_PACKAGES[*]}"; cat "$VM_FILES"/{image.sh,first-boot.sh,agent.py}; } | sha256sum | cut -c1-16)
  VM_IMAGE=$dir/$want
  [ ! -d "$VM_IMAGE" ] || return 0
  mkdir -p "$dir"; exec 6>"$dir/lock"; flock -w 1800 6 || die "another 'nodes' builds in $dir"
  if [ ! -d "$VM_IMAGE" ]; then
    say "building the image of $1 with a kernel (a few minutes)"
    rm -rf --one-file-system "$dir/new"; mkdir "$dir/new"
    local r=$dir/new/root
    cp -a "$CACHE/$1/root" "$r"; cp /etc/resolv.conf "$r/etc/resolv.conf"
    install -D -t "$r/usr/local/lib/suil-node" "$VM_FILES"/{image.sh,first-boot.sh,agent.py}
    unshare --mount --pid --fork --root="$r" --mount-proc sh /usr/local/lib/suil-node/image.sh "${VM_PACKAGES[@]}" >"$dir/log" 2>&1 </dev/null ||
      { tail -n 20 "$dir/log" >&2; die "cannot build the image (full log: $dir/log)"; }
    cp "$r"/boot/vmlinuz-* "$dir/new/kernel"; cp "$r"/boot/initrd.img-* "$dir/new/initrd"
    mkfs.ext4 -q -E lazy_itable_init=0 -d "$r" "$dir/new/disk" 6G >/dev/null
    rm -rf --one-file-system "$r"; mv "$dir/new" "$VM_IMAGE"
    say "image built in $((SECONDS - t0)) s, $(du -sh "$VM_IMAGE" | cut -f1)"
  fi
  exec 6>&-
}

vm_disk() { # NAME: creates its disks if they are missing
  local d=$STATE/nodes/$1
  [ ! -e "$d/rw/disk" ] || return 0
  vm_image "$(cat "$d/suite")"
  mkdir -p "$d/rw" "$d/root/etc/ssh" "$d/root/etc/systemd/network"
  ln -sfn "$VM_IMAGE" "$d/rw/image"
  identity "$1"
  printf '[Match]\nName=eth0\n[Network]\nAddress=%s/24\n' "$NET.$(cat "$d/idx")" >"$d/root/etc/systemd/network/eth0.network"
  qemu-img create -q -f qcow2 "$d/rw/blank" 256M
  qemu-img create -q -f qcow2 -F raw -b "$VM_IMAGE/disk" "$d/rw/disk"
}

vm_boot() { # NAME
  local n=$1 d=$STATE/nodes/$1 i kernel='root=/dev/vda ro console=ttyS0 net.ifnames=0 mitigations=off loglevel=4'
  i=$(cat "$d/idx")
  vm_disk "$n"
  case $(cat "$d/vm") in selinux) kernel+=' security=selinux' ;; *) kernel+=' lsm=landlock,lockdown,yama,bpf' ;; esac
  if ! ip -n "$SWITCH" link show "n$i" >/dev/null 2>&1; then
    ip -n "$SWITCH" tuntap add "n$i" mode tap
    ip -n "$SWITCH" link set "n$i" master br0 addrgenmode none up
  fi
  ip neigh replace "$NET.$i" lladdr "$(mac "$i")" dev "$HOST_IF" nud permanent
  (cd "$d/root" && find etc -type f -print0 | tar --null -T - -cf "$d/rw/identity")
  rm -f "$d"/agent.{in,out}; mkfifo -m 600 "$d"/agent.{in,out}
  (cg_enter "$n/payload"; exec 9>&-; exec setsid ip netns exec "$SWITCH" qemu-system-x86_64 -accel tcg -smp 1 -m 1536 \
    -nodefaults -display none -serial stdio -device virtio-rng-pci \
    -kernel "$d/rw/image/kernel" -initrd "$d/rw/image/initrd" -append "$kernel systemd.machine_id=$(cat "$d/root/etc/machine-id")" \
    -drive "file=$d/rw/disk,if=virtio,cache=unsafe" -drive "file=$d/rw/blank,if=virtio,cache=unsafe" \
    -drive "file=$d/rw/identity,if=virtio,format=raw,readonly=on" \
    -nic "tap,ifname=n$i,script=no,downscript=no,model=virtio-net-pci,mac=$(mac "$i")" \
    -device virtio-serial-pci -chardev "pipe,id=agent,path=$d/agent" -device virtserialport,chardev=agent,name=agent \
    </dev/null >"$d/log" 2>&1) &
}

vm_inside() { # NAME CMD...: one command at a time
  local d=$STATE/nodes/$1
  cg_alive "$1" || die "$1 is not running"
  [ "$(cat "$CG2/$TAG/$1/payload/cgroup.freeze")" = 0 ] || die "$1 is frozen: 'nodes heal $1' first"
  flock "$d/agent.lock" python3 "$VM_FILES/client.py" "$d/agent" "${@:2}"
}

vm_ready() { # NAME
  local n=$1 d=$STATE/nodes/$1 end=$((SECONDS + VM_TIMEOUT)) s=''
  while sleep 2; cg_alive "$n" && ((SECONDS < end)); do
    grep -q 'suil-node: agent' "$d/log" || continue
    s=$(vm_inside "$n" timeout "$VM_TIMEOUT" systemctl is-system-running --wait </dev/null 2>&1 || true)
    case $s in running | degraded) ! banner "$NET.$(cat "$d/idx")" || return 0 ;; esac
  done
  tail -n 15 "$d/log" >&2
  say "$n is not ready (systemd says '${s:-nothing}')"
  return 1
}
