site: {names: [common]}
