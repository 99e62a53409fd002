role: kept
kept: {sum: '148faf00d569da35ebc19f16b795dba01a9a7d573bf15afd4c3bc9b445b8d1e9'}
