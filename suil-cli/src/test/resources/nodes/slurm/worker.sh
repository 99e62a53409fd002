# Makes this host a Slurm worker. worker-01 is also the controller, and shares /srv/site with the others.
set -eu
sed -i '/^127\.0\.1\.1/d' /etc/hosts
echo "$(hostname -I | cut -d' ' -f1) $(hostname -s)" >>/etc/hosts
install -o deploy -m 600 /root/.ssh/id_ed25519 /root/.ssh/known_hosts /home/deploy/.ssh/
install -o deploy -d /srv/site
# The first start is slow, because it makes the class archive.
suil --version

DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends -o Dpkg::Options::=--force-unsafe-io slurm-wlm sshfs jq
sha256sum </root/.ssh/id_ed25519 >/etc/munge/munge.key
cat >/etc/slurm/slurm.conf <<'CONF'
ClusterName=test
SlurmctldHost=worker-01
SlurmUser=slurm
StateSaveLocation=/var/lib/slurm/slurmctld
SlurmdSpoolDir=/var/lib/slurm/slurmd
ProctrackType=proctrack/linuxproc
SlurmdParameters=config_overrides
NodeName=worker-[01-03] CPUs=1
PartitionName=all Nodes=ALL Default=YES
# Shorter than the defaults, which take minutes to repeat the job of a dead worker.
SlurmdTimeout=30
AuthInfo=cred_expire=30
SchedulerParameters=sched_interval=2,batch_sched_delay=0
CONF
# No job uses cgroups here. The plugin for v2 would still set them up, which can fail in a container.
echo CgroupPlugin=cgroup/v1 >/etc/slurm/cgroup.conf
systemctl restart munge
if [ "$(hostname -s)" = worker-01 ]; then
  systemctl restart slurmctld
else
  [ -e /dev/fuse ] || mknod /dev/fuse c 10 229
  systemd-run --service-type=forking sshfs -o allow_other,dir_cache=no deploy@worker-01.example.com:/srv/site /srv/site
fi
systemctl restart slurmd
