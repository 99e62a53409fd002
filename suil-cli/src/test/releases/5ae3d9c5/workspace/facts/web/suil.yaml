family: debian
release: "12"
distribution: debian
codename: bookworm
arch: x86_64
