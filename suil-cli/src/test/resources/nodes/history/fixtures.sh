# What the rows of host_edits and the draws download, unpack and check out. Both hosts get the same bytes.
# shellcheck shell=sh
set -e
export DEBIAN_FRONTEND=noninteractive GIT_AUTHOR_DATE='1700000000 +0000' GIT_COMMITTER_DATE='1700000000 +0000'
printf '[user]\nname = Bob\nemail = bob@example.com\n[protocol "file"]\nallow = always\n' >/etc/gitconfig
mkdir -p /var/www/html/d /var/www/html/e
cd /var/www/html
echo one | tee 1.txt >d/f
echo two | tee 2.txt >e/f
cp /etc/apt/trusted.gpg.d/debian-archive-bookworm-stable.asc 1.asc
cp /etc/apt/trusted.gpg.d/debian-archive-bookworm-automatic.asc 2.asc
git init -q -b main r
for version in 1 2; do
  mkdir -p "tree$version/top"
  echo "$version" | tee "tree$version/top/a" "tree$version/top/only$version" >r/a
  echo same | tee "tree$version/top/b" >r/b
  tar -C "tree$version" --mtime=@0 --sort=name -cf "$version.tar" top
  git -C r add .
  git -C r commit -qm "$version"
  git -C r tag "v$version"
done
gzip -n <2.tar >2.bin
sha256sum ./*.tar | sed 's, \./, ,' >SUMS
git clone -q r s
git -C s commit -q --allow-empty -m fork
git -C s tag -f v1 >/dev/null
git init -q -b main outer
git -C outer submodule -q add "$PWD/r" inner
git -C outer commit -qm outer
for suite in one two; do
  for part in main more; do
    for index in binary-amd64/Packages binary-arm64/Packages binary-all/Packages source/Sources; do
      install -D -m 644 /dev/null "apt/dists/$suite/$part/$index"
    done
  done
done
cp -r apt moved
