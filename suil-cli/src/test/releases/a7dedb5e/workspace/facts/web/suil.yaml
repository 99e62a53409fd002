family: debian
release: "12"
distribution: debian
codename: bookworm
arch: x86_64
format: 2
suil: 0.7.0
