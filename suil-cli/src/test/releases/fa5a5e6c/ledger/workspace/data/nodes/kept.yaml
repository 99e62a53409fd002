role: kept
kept: {sum: '55d30e578dce05538d6a8bd7ecab7f0289185e46f221f2c7395d80d4a675dfad'}
