role: kept
kept: {sum: '403ff16e68d23f636ae351595abcf32309aa509871f5d81fdf330962d9bc5d8a'}
