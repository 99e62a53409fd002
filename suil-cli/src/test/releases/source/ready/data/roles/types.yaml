modules: [nginx, redis]
