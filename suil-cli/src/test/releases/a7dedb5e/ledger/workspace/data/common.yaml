deployment: {connector: local, sudo: "no", workspace: released}
