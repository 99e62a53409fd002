role: kept
kept: {sum: 'af382eb7645c9161ee8a0aaad3d8830dc38be742001e8339dcfae50d6929c39c'}
